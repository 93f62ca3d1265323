using Failover.Storage;

namespace Failover.Raft;

/// <summary>
/// An entry that this member has appended and is waiting for. It is attached to the entry as its DotNext context, so the waiter cannot miss
/// the moment when the entry is applied.
/// </summary>
internal sealed class PendingProposal(long raftTerm)
{
    private readonly TaskCompletionSource<long> _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes with the entry's index when it has been applied locally.</summary>
    public Task<long> Applied => _completion.Task;

    /// <summary>
    /// Called for the entry that was applied at this index. A different Raft term means that the proposal was overwritten.
    /// </summary>
    public void OnApplied(LogPosition position)
    {
        if (position.RaftTerm == raftTerm)
        {
            _completion.TrySetResult(position.Index);
        }
        else
        {
            Abandon("Another entry was committed in its place.");
        }
    }

    public void Abandon(string reason, Exception? cause = null) =>
        _completion.TrySetException(new NotCoordinatorException(reason, cause));
}
