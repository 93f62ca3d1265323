using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Runs one leadership's <see cref="ReplicationProgress"/> under a lock, and completes its waiters. Thread-safe.</summary>
internal sealed class ProgressTracker(VoterSet voters, long raftTerm, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly ReplicationProgress _progress = new(voters, raftTerm, TimeSpan.Zero);

    /// <summary>In the order of their request numbers, so the first is always confirmed first.</summary>
    private readonly Queue<(long After, TaskCompletionSource Confirmation)> _waiting = [];

    public long RaftTerm => raftTerm;

    /// <summary>Cancelled when the leadership ends.</summary>
    public CancellationToken Ended { get; init; }

    public long RequestedCommitIndex => Locked(static progress => progress.RequestedCommitIndex);

    /// <summary>The time since a majority last confirmed that it knew of no later Raft term.</summary>
    public TimeSpan TimeSinceQuorum => time.GetElapsedTime(_start) - Locked(static progress => progress.ConfirmedAt);

    public long NextRequest() => Locked(static progress => progress.NextRequest());

    /// <inheritdoc cref="ReplicationProgress.CountSilence"/>
    public TimeSpan CountSilence(TimeSpan heartbeatInterval)
    {
        using var scope = _lock.EnterScope();
        return _progress.CountSilence(time.GetElapsedTime(_start), heartbeatInterval);
    }

    public long MatchIndexOf(string member)
    {
        using var scope = _lock.EnterScope();
        return _progress.MatchIndexOf(member);
    }

    public (long Number, RaftRequest.Append Request) NextHeartbeat(string member, long commitIndex)
    {
        using var scope = _lock.EnterScope();
        return (_progress.NextRequest(), _progress.HeartbeatFor(member, commitIndex));
    }

    public bool OnResponse(string member, long request, RaftResponse response)
    {
        bool isCurrent;
        lock (_lock)
        {
            isCurrent = _progress.OnResponse(member, request, response, time.GetElapsedTime(_start));
        }

        // Outside the lock, because a waiter continues on this thread.
        while (TakeConfirmed() is { } confirmation)
        {
            confirmation.TrySetResult();
        }

        return isCurrent;
    }

    /// <summary>
    /// Completes when a majority has responded to a request that was sent after this call. The caller continues on the thread that read the
    /// response, so that a renewal needs no pool thread, and must not block it.
    /// </summary>
    public Task ConfirmAsync()
    {
        if (voters.Quorum == 1)
        {
            return Task.CompletedTask;
        }

        // Without RunContinuationsAsynchronously, which would queue the waiter to the thread pool (docs/design/architecture.md#threads).
        var confirmation = new TaskCompletionSource();
        using var scope = _lock.EnterScope();
        _waiting.Enqueue((_progress.LastRequest, confirmation));
        return confirmation.Task;
    }

    public bool SetMatchIndex(string member, long index)
    {
        using var scope = _lock.EnterScope();
        return _progress.SetMatchIndex(member, index);
    }

    public long LimitCommit(long requested)
    {
        using var scope = _lock.EnterScope();
        return _progress.LimitCommit(requested);
    }

    private TaskCompletionSource? TakeConfirmed()
    {
        using var scope = _lock.EnterScope();
        return _waiting.TryPeek(out var first) && _progress.IsConfirmedAfter(first.After) ? _waiting.Dequeue().Confirmation : null;
    }

    private T Locked<T>(Func<ReplicationProgress, T> use)
    {
        using var scope = _lock.EnterScope();
        return use(_progress);
    }
}
