using Failover.Shared;

namespace Failover.Elections;

/// <summary>Rules for removing an election or a partition set.</summary>
internal static class RemovalRules
{
    /// <summary>The name of the operator command.</summary>
    public const string Verb = "remove-election";

    /// <summary>Returns the election with this name, or the elections of the partition set; none if the name is unknown.</summary>
    public static ElectionState[] Find(ClusterState state, string name)
    {
        if (state.PartitionSets.TryGetValue(name, out var set))
        {
            return [.. set.Partitions.Select(partition => state.Elections[partition.Election])];
        }

        return state.Elections.TryGetValue(name, out var election) ? [election] : [];
    }

    /// <summary>Returns why the election or partition set cannot be removed now, or null.</summary>
    public static string? FindObstacle(ClusterState state, string name)
    {
        if (state.FindPartition(name) is { Set: var set })
        {
            return $"{name} is a partition of {set}; remove the whole set";
        }

        // The registration of a member's earlier process does not count, because the member may have restarted without the election.
        string[] live =
        [
            .. Find(state, name).SelectMany(election => election.Candidates.Values)
                .Where(state.IsLive)
                .Select(candidate => candidate.Member)
                .Distinct(),
        ];
        return live switch
        {
            [] => null,
            [var member] => $"{name} is in use by {member}; stop that member or restart it without {name} first",
            _ => $"{name} is in use by {OperatorRules.List(live)}; stop those members or restart them without {name} first",
        };
    }

    /// <summary>Removes elections that have no live candidate. Returns why it had no effect, or null.</summary>
    public static string? Remove(Transition transition, Command.Remove command)
    {
        var name = command.Election;
        if (Find(transition.State, name) is not [_, ..] elections)
        {
            return OperatorRules.RejectUnknown(transition, command.By, Verb, name);
        }

        if (FindObstacle(transition.State, name) is { } obstacle)
        {
            return OperatorRules.Reject(transition, command.By, Verb, name, obstacle);
        }

        var detail = transition.State.PartitionSets.ContainsKey(name) ? $"partition count {elections.Length}" : null;
        foreach (var election in elections)
        {
            Discard(transition, election);
        }

        var term = elections.Max(election => election.Term);
        transition.RemovePartitionSet(name);
        transition.Emit(new ClusterEvent.Removed(name, [.. elections.Select(election => election.Name)], command.By));
        transition.Audit(AuditVerbs.ElectionRemoved, name, term: term, by: command.By, detail: detail);
        var message = $"{name} is removed{(detail is null ? "" : " with all its partitions")}";
        message = command.Remark is null ? message : $"{message}; {command.Remark}";
        transition.Complete(command.By, OperatorOutcome.Done, message, name, term);
        return null;
    }

    /// <summary>Ends an election's pending handover and request, and removes it from the state.</summary>
    public static void Discard(Transition transition, ElectionState election)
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

        transition.Remove(election);
    }
}
