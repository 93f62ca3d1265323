using Failover.Elections;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Applies a log until another voter set takes over. Later entries in that log are ignored, and their commands are retried. Called by the
/// log, never concurrently.
/// </summary>
/// <param name="machine">Receives the entries.</param>
/// <param name="endsWith">Whether a voter set ends this log.</param>
/// <param name="ended">Called once with the initial state of the next log. Must not block.</param>
internal sealed class ConfigurationFence(ClusterStateMachine machine, Func<VoterList, bool> endsWith, Action<FinalSnapshot> ended)
    : IReplicatedStateMachine
{
    private volatile bool _isOver;

    /// <summary>Whether this member has applied the entry that ends the log.</summary>
    public bool IsOver => _isOver;

    public void Apply(LogPosition position, ReadOnlyMemory<byte> entry)
    {
        if (!_isOver)
        {
            machine.Apply(position, entry);
            Look(position);
        }
    }

    public ReadOnlyMemory<byte> CreateSnapshot() => machine.CreateSnapshot();

    public void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot)
    {
        if (!_isOver)
        {
            machine.Restore(position, snapshot);
            Look(position);
        }
    }

    private void Look(LogPosition position)
    {
        if (machine.State.Voters is { } voters && endsWith(voters))
        {
            _isOver = true;

            // An earlier release may label a snapshot of a finished log with an entry that it ignored. The next log must not skip that
            // index.
            ended(new FinalSnapshot(voters, position with { Index = machine.State.Index }, machine.CreateSnapshot()));
        }
    }
}
