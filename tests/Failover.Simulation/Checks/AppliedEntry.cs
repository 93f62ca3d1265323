namespace Failover.Simulation.Checks;

/// <summary>An entry that a member has applied. <c>IsFirst</c> is true if no other member applied it earlier.</summary>
internal sealed record AppliedEntry(long Index, LogEntry Entry, ClusterState Before, ApplyResult Result, bool IsFirst)
{
    public ClusterState After => Result.State;

    /// <summary>The commands that were neither ignored nor rejected.</summary>
    public IEnumerable<Command> Effective
    {
        get
        {
            var ignored = Result.Events.OfType<ClusterEvent.CommandIgnored>().Select(change => change.Command).ToArray();
            return ignored.Length == 0
                ? Entry.Commands
                : Entry.Commands.Where(command => !ignored.Any(other => ReferenceEquals(other, command)));
        }
    }
}
