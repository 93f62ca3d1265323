using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Runs one leadership's <see cref="ReplicationProgress"/> under a lock, and completes its waiters. Thread-safe.</summary>
internal sealed class ProgressTracker(VoterSet voters, long raftTerm, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly ReplicationProgress _progress = new(voters, raftTerm, TimeSpan.Zero);
    private readonly List<(long After, TaskCompletionSource Confirmation)> _waiting = [];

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
        using var scope = _lock.EnterScope();
        var isCurrent = _progress.OnResponse(member, request, response, time.GetElapsedTime(_start));
        if (_waiting.Count > 0)
        {
            _waiting.RemoveAll(waiting => _progress.IsConfirmedAfter(waiting.After) && waiting.Confirmation.TrySetResult());
        }

        return isCurrent;
    }

    /// <summary>Completes when a majority has responded to a request that was sent after this call.</summary>
    public Task ConfirmAsync()
    {
        if (voters.Quorum == 1)
        {
            return Task.CompletedTask;
        }

        var confirmation = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var scope = _lock.EnterScope();
        _waiting.Add((_progress.LastRequest, confirmation));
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

    private T Locked<T>(Func<ReplicationProgress, T> use)
    {
        using var scope = _lock.EnterScope();
        return use(_progress);
    }
}
