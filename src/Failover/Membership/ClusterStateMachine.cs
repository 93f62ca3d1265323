using System.Buffers;
using Failover.Audit;
using Failover.Elections;
using Failover.Following;
using Failover.Raft;
using Failover.Serialization;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>Applies log entries to the core's state, and notifies the driver. Called by the log, never concurrently.</summary>
internal sealed class ClusterStateMachine : IReplicatedStateMachine
{
    private volatile ClusterState _state = ClusterState.Initial;

    /// <summary>Raised with the new state and its events, which are null after a snapshot. Handlers must only enqueue.</summary>
    public event Action<ClusterState, IReadOnlyList<ClusterEvent>?>? Applied;

    /// <summary>Raised with the size of each snapshot, in bytes. Handlers must not block.</summary>
    public event Action<int>? SnapshotTaken;

    /// <summary>Keeps the recent entries for non-voting members that follow this one; null if none can.</summary>
    public RecentEntries? Recent { get; init; }

    /// <summary>Receives the audit records of each entry, before the driver receives its state. Must not block.</summary>
    public Action<IReadOnlyList<AuditRecord>>? Audited { get; init; }

    /// <summary>Receives the first state of each history, before the driver does. Must not block.</summary>
    public Action<ClusterState>? HistoryEntered { get; init; }

    /// <summary>The state after the last applied entry.</summary>
    public ClusterState State => _state;

    public void Apply(LogPosition position, ReadOnlyMemory<byte> entry)
    {
        var result = StateMachine.Apply(_state, position.Index, position.RaftTerm, CoreCodec.DecodeEntry(entry.Span));
        Set(result.State);
        Recent?.Applied(new CommittedEntry(position.Index, position.RaftTerm, entry), _state);
        Audited?.Invoke(result.Audit);
        Applied?.Invoke(result.State, result.Events);
    }

    public ReadOnlyMemory<byte> CreateSnapshot() => Encode(_state).ToArray();

    public Func<ReadOnlySequence<byte>> CaptureSnapshot()
    {
        var state = _state;
        return () => Encode(state);
    }

    public void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot) => Restore(position, new ReadOnlySequence<byte>(snapshot));

    public void Restore(LogPosition position, ReadOnlySequence<byte> snapshot)
    {
        Set(StateCodec.Decode(snapshot));
        Recent?.Restored(_state, position.RaftTerm);
        Applied?.Invoke(_state, null);
    }

    private ReadOnlySequence<byte> Encode(ClusterState state)
    {
        var snapshot = new EncodedState(state).ToSequence();
        SnapshotTaken?.Invoke(int.CreateSaturating(snapshot.Length));
        return snapshot;
    }

    private void Set(ClusterState state)
    {
        var isOtherHistory = state.Origin != _state.Origin;
        _state = state;
        if (isOtherHistory)
        {
            HistoryEntered?.Invoke(state);
        }
    }
}
