namespace Failover.Elections;

/// <summary>Rules for removing an election.</summary>
internal static class RemovalRules
{
    /// <summary>The name of the operator command.</summary>
    public const string Verb = "remove-election";

    /// <summary>Returns why the election cannot be removed now, or null.</summary>
    public static string? FindObstacle(ClusterState state, string name)
    {
        // The registration of a member's earlier process does not count, because the member may have restarted without the election.
        string[] live =
        [
            .. state.Elections[name].Candidates.Values
                .Where(candidate => state.SessionOf(candidate.Member)?.Process == candidate.Process)
                .Select(candidate => candidate.Member),
        ];
        return live.Length == 0
            ? null
            : $"{name} is in use by {OperatorRules.List(live)}; stop {(live.Length == 1 ? "that member" : "those members")} or restart "
                + $"{(live.Length == 1 ? "it" : "them")} without {name} first";
    }

    /// <summary>Removes an election that has no live candidate, and therefore no leader. Returns why it had no effect, or null.</summary>
    public static string? Remove(Transition transition, Command.Remove command)
    {
        var name = command.Election;
        if (transition.Election(name) is not { } election)
        {
            return OperatorRules.RejectUnknown(transition, command.By, Verb, name);
        }

        if (FindObstacle(transition.State, name) is { } obstacle)
        {
            return OperatorRules.Reject(transition, command.By, Verb, name, obstacle);
        }

        EndPendingWork(transition, election);
        transition.Remove(election);
        transition.Emit(new ClusterEvent.Removed(name, [name], command.By));
        transition.Audit("election-removed", name, term: election.Term, by: command.By);
        var remark = command.Remark is null ? "" : $"; {command.Remark}";
        transition.Answer(command.By, OperatorOutcome.Done, $"{name} is removed{remark}", name, election.Term);
        return null;
    }

    private static void EndPendingWork(Transition transition, ElectionState election)
    {
        var reason = $"{election.Name} was removed";
        if (election.HandOver is not null)
        {
            OperatorRules.AbortHandOver(transition, new Command.AbortHandOver(election.Name, election.Term, reason));
        }

        if (election.Request is { } request)
        {
            RequestRules.Withdraw(transition, new Command.CloseRequest(election.Name, request.Number, reason));
        }
    }
}
