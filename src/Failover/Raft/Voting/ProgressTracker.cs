using Failover.Sessions;

namespace Failover.Raft;

/// <summary>
/// Tracks what followers have acknowledged during one leadership: their match indexes, and that they knew of no later Raft term. The
/// majority's acknowledgements limit what may be committed, because DotNext 6.12 miscounts majorities of more than two
/// (docs/design/raft.md). They also confirm that this member still leads (safety rule 2).
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class ProgressTracker(VoterSet voters, long raftTerm, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _stored = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _onResponse = new(StringComparer.Ordinal);
    private readonly List<(long Since, TaskCompletionSource Proof)> _waiting = [];
    private long _provedAt = time.GetTimestamp();
    private long _proved;
    private long _questions;
    private long _wanted;
    private long _allowed;

    public long RaftTerm => raftTerm;

    /// <summary>Cancelled when the leadership ends.</summary>
    public CancellationToken Ended { get; init; }

    /// <summary>The highest index that DotNext has tried to commit.</summary>
    public long RequestedCommitIndex
    {
        get
        {
            lock (_lock)
            {
                return _wanted;
            }
        }
    }

    /// <summary>The time since a majority last confirmed that it knew of no later Raft term.</summary>
    public TimeSpan TimeSinceQuorum => time.GetElapsedTime(Volatile.Read(ref _provedAt));

    /// <summary>Returns an increasing sequence number for a request that is about to be sent.</summary>
    public long NextRequest() => Interlocked.Increment(ref _questions);

    /// <summary>Returns a member's match index if that entry is from this Raft term; otherwise 0.</summary>
    public long MatchIndexOf(string member)
    {
        lock (_lock)
        {
            return _stored.GetValueOrDefault(member);
        }
    }

    /// <summary>Records that a member responded to a request without a later Raft term.</summary>
    public void OnResponse(string member, long number)
    {
        lock (_lock)
        {
            _onResponse[member] = Math.Max(number, _onResponse.GetValueOrDefault(member));
            var proved = voters.ReachedByQuorum(other => _onResponse.GetValueOrDefault(other));
            if (proved <= _proved)
            {
                return;
            }

            _proved = proved;
            Volatile.Write(ref _provedAt, time.GetTimestamp());
            _waiting.RemoveAll(waiting => waiting.Since < proved && waiting.Proof.TrySetResult());
        }
    }

    /// <summary>Completes when a majority has responded to a request that was sent after this call.</summary>
    public Task ConfirmAsync()
    {
        if (voters.Quorum == 1)
        {
            return Task.CompletedTask;
        }

        var confirmation = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _waiting.Add((Interlocked.Read(ref _questions), confirmation));
            return confirmation.Task;
        }
    }

    /// <summary>Records a member's match index.</summary>
    /// <param name="member">The member.</param>
    /// <param name="lastIndex">An entry of this Raft term, or 0.</param>
    /// <returns>Whether a commit that was held back can now advance.</returns>
    public bool SetMatchIndex(string member, long lastIndex)
    {
        lock (_lock)
        {
            _stored[member] = lastIndex;
            return Math.Min(_wanted, StoredByQuorum()) > _allowed;
        }
    }

    /// <summary>Caps DotNext's commit index at what a majority has stored. The rest waits for <see cref="SetMatchIndex"/>.</summary>
    public long LimitCommit(long wanted)
    {
        lock (_lock)
        {
            _wanted = Math.Max(_wanted, wanted);
            _allowed = Math.Max(_allowed, Math.Min(wanted, StoredByQuorum()));
            return Math.Min(wanted, _allowed);
        }
    }

    private long StoredByQuorum() => voters.ReachedByQuorum(member => _stored.GetValueOrDefault(member));
}
