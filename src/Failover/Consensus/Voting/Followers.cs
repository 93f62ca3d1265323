using Failover.Sessions;

namespace Failover.Consensus;

/// <summary>
/// What the others have acknowledged in one leadership of this member: how much of the log they have, and that they knew of no later Raft term.
/// What a majority has said decides what may be committed, because DotNext 6.12 counts wrongly where a majority is more than two (docs/design/raft.md),
/// and proves that this member still leads (rule 2).
/// </summary>
/// <remarks>Thread-safe.</remarks>
/// <param name="roster">Says what a majority is.</param>
/// <param name="raftTerm">The Raft term of the leadership.</param>
/// <param name="time">Says when a majority answered last.</param>
internal sealed class Followers(Roster roster, long raftTerm, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _stored = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _answered = new(StringComparer.Ordinal);
    private readonly List<(long Since, TaskCompletionSource Proof)> _waiting = [];
    private long _provedAt = time.GetTimestamp();
    private long _proved;
    private long _questions;
    private long _wanted;
    private long _allowed;

    public long RaftTerm => raftTerm;

    /// <summary>Cancelled when the leadership ends.</summary>
    public CancellationToken Ended { get; init; }

    /// <summary>The last entry that DotNext wanted to commit.</summary>
    public long Wanted
    {
        get
        {
            lock (_lock)
            {
                return _wanted;
            }
        }
    }

    /// <summary>How long ago a majority last said that it knew of no later Raft term.</summary>
    public TimeSpan Unproved => time.GetElapsedTime(Volatile.Read(ref _provedAt));

    /// <summary>A number for a question that is about to be asked: greater than that of all before.</summary>
    public long NextQuestion() => Interlocked.Increment(ref _questions);

    /// <summary>Up to where a member is known to have the log, if that entry is of this Raft term; else 0.</summary>
    public long StoredBy(string member)
    {
        lock (_lock)
        {
            return _stored.GetValueOrDefault(member);
        }
    }

    /// <summary>A member has answered, and knew of no later Raft term.</summary>
    public void Answered(string member, long question)
    {
        lock (_lock)
        {
            _answered[member] = Math.Max(question, _answered.GetValueOrDefault(member));
            var proved = roster.ReachedByQuorum(other => _answered.GetValueOrDefault(other));
            if (proved <= _proved)
            {
                return;
            }

            _proved = proved;
            Volatile.Write(ref _provedAt, time.GetTimestamp());
            _waiting.RemoveAll(waiting => waiting.Since < proved && waiting.Proof.TrySetResult());
        }
    }

    /// <summary>Completes when a majority has answered a question that was asked after this call.</summary>
    public Task ProveAsync()
    {
        if (roster.Quorum == 1)
        {
            return Task.CompletedTask;
        }

        var proof = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _waiting.Add((Interlocked.Read(ref _questions), proof));
            return proof.Task;
        }
    }

    /// <summary>Notes up to where a member has the log.</summary>
    /// <param name="member">The member.</param>
    /// <param name="lastIndex">An entry of this Raft term, or 0.</param>
    /// <returns>Whether more of what DotNext wanted to commit may be committed now than when it did.</returns>
    public bool Stored(string member, long lastIndex)
    {
        lock (_lock)
        {
            _stored[member] = lastIndex;
            return Math.Min(_wanted, StoredByQuorum()) > _allowed;
        }
    }

    /// <summary>How much of what DotNext wants to commit a majority has. The rest waits for <see cref="Stored"/>.</summary>
    public long Limit(long wanted)
    {
        lock (_lock)
        {
            _wanted = Math.Max(_wanted, wanted);
            _allowed = Math.Max(_allowed, Math.Min(wanted, StoredByQuorum()));
            return Math.Min(wanted, _allowed);
        }
    }

    private long StoredByQuorum() => roster.ReachedByQuorum(member => _stored.GetValueOrDefault(member));
}
