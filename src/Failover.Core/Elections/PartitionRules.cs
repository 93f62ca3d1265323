using Failover.Sessions;

namespace Failover.Elections;

/// <summary>
/// Rules for partition sets. A member becomes a candidate of a partition only with the set's committed count, because different counts
/// would give one key two owners.
/// </summary>
internal static class PartitionRules
{
    /// <summary>Registers a member for all partitions, and creates the set if it is new. Returns why it had no effect, or null.</summary>
    public static string? Register(Transition transition, Command.RegisterPartitions command)
    {
        if (transition.State.Find(command.Id) is not { } session)
        {
            return $"session {command.Id} is not open";
        }

        if (FindObstacle(transition.State, command.Enrolment) is { } obstacle)
        {
            return obstacle;
        }

        var set = command.Enrolment.ToSet();
        if (!transition.State.PartitionSets.ContainsKey(set.Name))
        {
            transition.Set(set);
            transition.Audit("partition-set-created", set.Name, command.Id.ToString(), detail: $"partition count {set.Count}");
        }

        SessionRules.AddCandidate(transition, session, command.Enrolment.Expand());
        return null;
    }

    /// <summary>Returns why no member can register with this name and count, or null.</summary>
    public static string? FindObstacle(ClusterState state, PartitionRegistration registration)
    {
        var (name, count) = (registration.Settings.Election, registration.Count);
        if (state.PartitionSets.TryGetValue(name, out var committed))
        {
            return committed.Count == count
                ? null
                : $"its partition count is {count}, but the cluster's is {committed.Count}; use {committed.Count}, or change the count: "
                    + $"stop the members that use {committed.Count} and run 'failover remove-election {name}'";
        }

        if (PartitionSet.FindProblem(name, count) is not null)
        {
            return "the name or the partition count is invalid";
        }

        var names = registration.Expand().Select(partition => partition.Election).Prepend(name);
        return names.FirstOrDefault(other => state.Elections.ContainsKey(other) || state.PartitionSets.ContainsKey(other)) is { } taken
            ? $"the name {taken} is in use; rename the partition set, or run 'failover remove-election {taken}' if that is obsolete"
            : null;
    }

    /// <summary>Whether a partition set uses the name, so that an ordinary election cannot have it.</summary>
    public static bool IsReserved(ClusterState state, string name) =>
        state.PartitionSets.ContainsKey(name) || state.FindPartition(name) is not null;

    /// <summary>Whether the session's process is a candidate of the set.</summary>
    public static bool IsRegistered(ClusterState state, SessionState session, string name) =>
        state.PartitionSets.TryGetValue(name, out var set)
        && state.Elections[set[0].Election].Candidates.GetValueOrDefault(session.Id.Member)?.Process == session.Process;
}
