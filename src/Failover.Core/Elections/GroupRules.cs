using Failover.Shared;

namespace Failover.Elections;

/// <summary>
/// Rules for leaving the elections of a group. Joining is an ordinary registration. Each returns why it had no effect, or null.
/// </summary>
internal static class GroupRules
{
    /// <summary>Removes a member's candidacies. A leader keeps its leadership until it has released it.</summary>
    public static string? Leave(Transition transition, Command.LeaveElections command)
    {
        var (state, member) = (transition.State, command.Id.Member);
        if (!state.IsOpen(command.Id))
        {
            return $"session {command.Id} is not open";
        }

        List<ElectionState> changed = [];
        foreach (var name in command.Elections.Where(name => CanLeave(state, name, member)))
        {
            var election = state.Elections[name];
            var others = election.Candidates.Remove(member);

            // Candidates without a session are dropped, so that one that returns registers again and thereby clears the mark.
            changed.Add(others.Values.Any(state.IsLive)
                ? election with { Candidates = others }
                : election with { Candidates = others.Clear(), IsAbandoned = true });
        }

        transition.Set([.. changed]);
        return null;
    }

    /// <summary>Whether the election belongs to a group, and any process of the member is registered for it.</summary>
    public static bool CanLeave(ClusterState state, string election, string member) =>
        NameSyntax.GroupOf(election) is not null
        && state.Elections.GetValueOrDefault(election)?.Candidates.ContainsKey(member) == true;

    /// <summary>Whether no running member has joined a group's election, although its last candidate is not known to have left.</summary>
    public static bool IsUnclaimed(ClusterState state, string election) =>
        state.Elections.GetValueOrDefault(election) is { IsAbandoned: false } found && HasNoRunningCandidate(state, found);

    /// <summary>Whether the election belongs to a group, and none of its candidates has a session.</summary>
    public static bool HasNoRunningCandidate(ClusterState state, ElectionState election) =>
        NameSyntax.GroupOf(election.Name) is not null && !election.Candidates.Values.Any(state.IsLive);

    /// <summary>
    /// Whether a group's election has a rejection, or a request that followed a failure. The coordinator neither retires it nor changes its
    /// policy, or a member could bypass the operator by leaving and joining. <see cref="Retire"/> cannot check this, because earlier
    /// releases apply the same log.
    /// </summary>
    public static bool AwaitsOperator(ElectionState election) =>
        (!election.PassedOver.IsEmpty || (election.Request is not null && election.HasUnplannedVacancy))
        && NameSyntax.GroupOf(election.Name) is not null;

    /// <summary>Whether closing the request would pass over no candidate, and so leave no trace of <see cref="AwaitsOperator"/>.</summary>
    public static bool MustKeepRequest(ElectionState election) => election.Request is { Candidate: null } && AwaitsOperator(election);

    /// <summary>
    /// Whether the election may disappear. An operator's pause or policy keeps it, because it must still apply if the key returns.
    /// </summary>
    public static bool IsObsolete(ElectionState election) =>
        election is { IsAbandoned: true, IsVacant: true, Pause: null, IsPolicySetByOperator: false };

    public static string? Retire(Transition transition, Command.Retire command)
    {
        if (transition.Election(command.Election) is not { } election || !IsObsolete(election))
        {
            return $"{command.Election} is in use or does not exist";
        }

        RemovalRules.Discard(transition, election);
        transition.Emit(new ClusterEvent.Retired(election.Name));
        transition.Audit(AuditVerbs.ElectionRemoved, election.Name, term: election.Term, reason: "its last candidate left");
        return null;
    }
}
