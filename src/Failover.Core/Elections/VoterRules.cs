using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>Rules for membership changes. Each returns why it had no effect, or null.</summary>
internal static class VoterRules
{
    /// <summary>
    /// Ends the current voter set. A member that applies this command leaves that set's Raft group, so later entries in that group's log
    /// are ignored (docs/design/membership.md).
    /// </summary>
    public static string? Change(Transition transition, Command.ChangeVoters command)
    {
        var next = command.Next;
        if (transition.State.Voters?.By.Key == next.By.Key)
        {
            // A duplicate, proposed because the outcome of the first proposal was unknown.
            return $"change {next.By.Key} is under way already";
        }

        if (transition.State.Generation != next.Generation - 1)
        {
            return OperatorRules.Reject(
                transition,
                next.By,
                "change-members",
                null,
                "others vote by now than when this was asked: look at the members again",
                OperatorOutcome.Stale);
        }

        var before = command.Before;
        var (about, change) = Compare(transition.State.Voters, before, next);
        ApplyVoters(transition, next, before);
        transition.Emit(new ClusterEvent.VotersChanged(next));
        transition.Audit("members-changed", member: about, by: next.By, detail: $"{change}; {Describe(next.Names)}");
        return null;
    }

    /// <summary>Completes a membership change after a majority of the new voter set has elected a coordinator.</summary>
    public static string? Settle(Transition transition, Command.SettleVoters command)
    {
        if (transition.State.Voters is not { IsSettled: false } voters || voters.Generation != command.Generation)
        {
            return $"list {command.Generation} needs no word";
        }

        transition.Set(voters with { IsSettled = true });
        transition.Emit(new ClusterEvent.VotersSettled(voters));
        transition.Complete(voters.By, OperatorOutcome.Done, $"now {Describe(voters.Names)}");
        return null;
    }

    /// <summary>Returns the first state of a recovered history, in which one member is the only voter.</summary>
    /// <param name="state">Everything that the member has stored.</param>
    /// <param name="next">The next voter set, which has only this member.</param>
    /// <param name="before">The names of the previous voters.</param>
    /// <param name="raftTerm">The highest Raft term that the member knows.</param>
    /// <param name="entry">The time, and a random id for the new history.</param>
    /// <param name="floor">The lowest term of the new history; see <see cref="TermFloor"/>.</param>
    /// <param name="remark">An addition to the audit record, or null.</param>
    public static ClusterState Recover(
        ClusterState state, VoterList next, IReadOnlyCollection<string> before, long raftTerm, LogEntry entry,
        long floor, string? remark = null)
    {
        var transition = new Transition(state, state.Index + 1, raftTerm, entry);
        ApplyVoters(transition, next, before);
        transition.RaiseTerms(floor);
        transition.Audit(
            AuditVerbs.Recovered,
            member: next.Voters[0].Name,
            by: next.By,
            detail: $"from {string.Join(", ", before)}; terms continue from {floor}{(remark is null ? "" : $"; {remark}")}");
        return transition.Finish().State with { Origin = ClusterHistory.Branch(state.Origin, floor, entry.Origin!) };
    }

    /// <summary>Describes the voters and how many of them may fail.</summary>
    public static string Describe(IReadOnlyCollection<string> voters) => voters.Count switch
    {
        1 => $"{List(voters)} alone votes, and must not fail",
        2 => $"{List(voters)} vote, and neither may fail",
        var count => $"{List(voters)} vote, and {count - VoterSet.QuorumOf(count)} of {count} may fail",
    };

    /// <summary>
    /// Returns the member that a change affects and a description of the change. The current set is null if it is the configured one.
    /// </summary>
    private static (string? Member, string Text) Compare(VoterList? current, IReadOnlyCollection<string> before, VoterList next)
    {
        var added = next.Names.Except(before).ToArray();
        var removed = before.Except(next.Names).ToArray();
        return (added, removed) switch
        {
            ([], []) when next.Voters.FirstOrDefault(voter => voter.RenewedIn == next.Generation) is { } renewed =>
                (renewed.Name, $"{renewed.Name} begins with another data directory"),
            ([], []) => next.Voters.FirstOrDefault(voter => current is null ? voter.IsAddressGiven : !current.Voters.Contains(voter))
                is { } moved
                ? (moved.Name, $"{moved.Name} is at {moved.Address}")
                : (null, "the list is the same"),
            ([var first, ..], []) => (first, $"{List(added)} got a vote"),
            ([], [var first, ..]) => (first, $"{List(removed)} lost the vote"),
            ([var first, ..], _) => (first, $"{List(added)} got the vote of {List(removed)}"),
        };
    }

    private static void ApplyVoters(Transition transition, VoterList next, IReadOnlyCollection<string> before)
    {
        transition.Set(next);
        foreach (var member in transition.State.Members.Values.ToArray())
        {
            if (member.Session is { } session)
            {
                transition.Set(member with { Session = session with { IsNonVoter = !next.Has(member.Name) } });
            }
            else if (before.Contains(member.Name) && !next.Has(member.Name))
            {
                transition.Forget(member);
            }
        }
    }

    private static string List(IEnumerable<string> names) => string.Join(", ", names);
}
