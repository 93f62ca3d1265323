using Failover.Consensus;
using Failover.Elections;
using Failover.Hosting.Driver;

namespace Failover.Hosting.Voting;

/// <summary>
/// Applies a log until another list of members takes over: what follows in that log counts for nothing, and is asked for again. Called by the
/// log, one call at a time.
/// </summary>
/// <param name="machine">What the entries are applied to.</param>
/// <param name="endsWith">Whether a list ends this log.</param>
/// <param name="ended">Takes the state with which the next log begins, once. Must not block.</param>
internal sealed class ListedMachine(ClusterStateMachine machine, Func<VoterList, bool> endsWith, Action<TakenState> ended) : IReplicatedStateMachine
{
    private volatile bool _isOver;

    /// <summary>Whether the log has ended here.</summary>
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

            // An earlier release may label a snapshot of a finished log with an entry that it ignored. The next log must not skip that index.
            ended(new TakenState(voters, position with { Index = machine.State.Index }, machine.CreateSnapshot()));
        }
    }
}
