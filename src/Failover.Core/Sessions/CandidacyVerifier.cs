using Failover.Elections;

namespace Failover.Sessions;

/// <summary>Checks that the joins and leaves of a group's elections have taken effect, and queues those that must be repeated.</summary>
/// <remarks>
/// Joins and leaves have no acknowledgement, because a proposal that the coordinator gave up on may still be committed after a later
/// message. Instead, the member verifies the applied state after each message, and whenever that state moves away from what the application
/// wants. It does so once a later renewal is confirmed: until then, the coordinator's state may be older than this member's.
/// </remarks>
internal sealed class CandidacyVerifier(
    string member, Candidacies candidacies, CandidacyQueue queue, CandidacySender sender, PositionReports positions)
{
    /// <summary>Handles a change of the election. A snapshot may hide changes, so every difference then counts as new.</summary>
    public void Compare(ClusterState before, ClusterState state, string election, bool isSnapshot)
    {
        if (candidacies.MustJoin(state, election))
        {
            if (isSnapshot || !candidacies.MustJoin(before, election))
            {
                queue.VerifyLater(election);
            }
        }
        else if (candidacies.MustLeave(state, election))
        {
            if (isSnapshot || !candidacies.MustLeave(before, election))
            {
                candidacies.BeginLeave(election);
                queue.VerifyLater(election);
            }
        }
        else if (candidacies.MustJoin(before, election))
        {
            // The join has just taken effect. The coordinator may have discarded a position that arrived before the registration.
            positions.Repeat(election);
            sender.ForgetRejection(election);
        }
        else if (candidacies.Leaving.Contains(election))
        {
            FollowLeave(before, state, election);
        }
    }

    /// <summary>Queues the joins and leaves from before the last confirmed renewal again, if the state lacks them.</summary>
    public void Verify(ClusterState state)
    {
        foreach (var election in queue.TakeVerifiable())
        {
            if (candidacies.Differs(state, election))
            {
                queue.Repeat(election);
            }
            else if (!queue.IsWaiting(election))
            {
                candidacies.EndLeave(election);
            }
        }
    }

    private void FollowLeave(ClusterState before, ClusterState state, string election)
    {
        var isSameSession = before.SessionOf(member) is { } session && state.IsOpen(session.Id);
        if (!isSameSession)
        {
            // The end of the session may have removed the candidacy, so its absence does not prove that the leave has taken effect.
            queue.VerifyLater(election);
        }
        else if (candidacies.Differs(before, election) && !candidacies.Differs(state, election))
        {
            candidacies.EndLeave(election);
        }
    }
}
