using Failover.Audit;
using Failover.Consensus;
using Failover.Elections;
using Failover.Following;
using Failover.Serialization;

namespace Failover.Hosting.Driver;

/// <summary>Applies the log's entries to the core's state, and tells the driver of each. Called by the log, one call at a time.</summary>
/// <param name="applied">
/// Takes the new state and what led to it; null events where a snapshot replaced the state. Must only enqueue.
/// </param>
/// <param name="snapshotTaken">Takes the size of each snapshot, in bytes. Must not block.</param>
internal sealed class ClusterStateMachine(Action<ClusterState, IReadOnlyList<ClusterEvent>?> applied, Action<int> snapshotTaken)
    : IReplicatedStateMachine
{
    private volatile ClusterState _state = ClusterState.Initial;

    /// <summary>Keeps what was applied, for members without a vote that follow this one; null where none does.</summary>
    public RecentEntries? Recent { get; init; }

    /// <summary>Takes the audit records of each entry, before anybody learns of its state. Must not block.</summary>
    public Action<IReadOnlyList<AuditRecord>>? Audited { get; init; }

    /// <summary>Takes the first state of each history, before the driver does. Must be set before the log starts, and must not block.</summary>
    public Action<ClusterState>? HistoryEntered { get; set; }

    /// <summary>The state after the last applied entry.</summary>
    public ClusterState State => _state;

    public void Apply(LogPosition position, ReadOnlyMemory<byte> entry)
    {
        var result = StateMachine.Apply(_state, position.Index, position.RaftTerm, CoreCodec.DecodeEntry(entry.Span));
        Set(result.State);
        Recent?.Applied(new CommittedEntry(position.Index, position.RaftTerm, entry), _state);
        Audited?.Invoke(result.Audit);
        applied(result.State, result.Events);
    }

    public ReadOnlyMemory<byte> CreateSnapshot()
    {
        var snapshot = CoreCodec.Encode(_state);
        snapshotTaken(snapshot.Length);
        return snapshot;
    }

    public void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot)
    {
        Set(CoreCodec.DecodeState(snapshot.Span));
        Recent?.Restored(_state, position.RaftTerm);
        applied(_state, null);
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
