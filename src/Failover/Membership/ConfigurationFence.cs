using System.Buffers;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Applies a log until its configuration ends, and then passes the initial state of the next log to <c>ended</c>, which must not block.
/// </summary>
internal sealed class ConfigurationFence(ClusterStateMachine machine, ActiveConfiguration configuration, Action<FinalSnapshot> ended)
    : IReplicatedStateMachine
{
    public bool IsOver => !configuration.AppliesEntries;

    public void Apply(LogPosition position, ReadOnlyMemory<byte> entry)
    {
        if (configuration.AppliesEntries)
        {
            machine.Apply(position, entry);
            CheckForEnd(position.RaftTerm, encoded: null);
        }
    }

    public ReadOnlyMemory<byte> CreateSnapshot() => machine.CreateSnapshot();

    public Func<ReadOnlySequence<byte>> CaptureSnapshot() => machine.CaptureSnapshot();

    public void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot) => Restore(position, new ReadOnlySequence<byte>(snapshot));

    public void Restore(LogPosition position, ReadOnlySequence<byte> snapshot)
    {
        if (configuration.AppliesEntries)
        {
            machine.Restore(position, snapshot);
            CheckForEnd(position.RaftTerm, snapshot);
        }
    }

    private void CheckForEnd(long raftTerm, ReadOnlySequence<byte>? encoded)
    {
        if (configuration.TryEnd(machine.State))
        {
            var state = encoded ?? machine.CaptureSnapshot().Invoke();

            // An earlier release may label a snapshot of a finished log with an entry that it ignored. The next log must not skip that
            // index.
            ended(new FinalSnapshot(machine.State.Voters!, machine.State.Index, raftTerm, state));
        }
    }
}
