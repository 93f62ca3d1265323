namespace Failover.Consensus;

/// <summary>
/// How patient this member is (docs/design/raft.md). Election timeouts that suit a cluster at rest never elect a coordinator, or depose each within
/// moments, while processors or disks are too busy for quick answers. So when elections fail, or follow each other, although the others are
/// there, all timeouts double; and they halve again, step by step, while one coordinator stays.
/// </summary>
/// <remarks>
/// Safety does not rest on these timeouts. <see cref="Tick"/> is called by one thread at a time; reading is safe from any.
/// </remarks>
internal sealed class RaftPace(ConsensusSettings settings)
{
    /// <summary>Of timeouts from 150 ms on it makes 1.2 s; a coordinator that is lost is missed for that long.</summary>
    public const int MaxFactor = 8;

    /// <summary>More new Raft terms within <see cref="Window"/> than a lost coordinator explains, which takes one or two.</summary>
    private const int TooManyTerms = 4;

    /// <summary>How many of the longest election timeouts without a leader are too many, if a majority is there.</summary>
    private const int PatienceInTimeouts = 4;

    private volatile int _factor = 1;
    private (TimeSpan At, long RaftTerm)? _windowBegan;
    private (TimeSpan At, long RaftTerm) _calmSince;
    private TimeSpan? _leaderlessSince;

    /// <summary>How long a burst of elections lasts, at the usual timeouts.</summary>
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long one coordinator has stayed when the timeouts are halved. Longer, so that the next burst is not asked for.
    /// </summary>
    public static TimeSpan Calm { get; } = TimeSpan.FromSeconds(20);

    /// <summary>By how much the timeouts are multiplied now: a power of two.</summary>
    public int Factor => _factor;

    /// <summary>Whether there has been no leader for so long that something must be done about it.</summary>
    public bool IsLeaderlessTooLong(TimeSpan now) =>
        now - _leaderlessSince >= settings.Timing.UpperElectionTimeout * (PatienceInTimeouts * Factor);

    /// <summary>Restarts the wait for a leader.</summary>
    public void RestartWait(TimeSpan now) => _leaderlessSince = now;

    /// <summary>Elections fail although a majority is there.</summary>
    public void OnElectionsFail() => _factor = Math.Min(_factor * 2, MaxFactor);

    /// <summary>Records whether there is a leader, and in which Raft term.</summary>
    /// <param name="now">The time since any fixed moment.</param>
    /// <param name="raftTerm">The present Raft term.</param>
    /// <param name="hasLeader">Whether a leader is known.</param>
    public void Tick(TimeSpan now, long raftTerm, bool hasLeader)
    {
        _leaderlessSince = hasLeader ? null : _leaderlessSince ?? now;
        if (_windowBegan is not { } window || now - window.At > Window * Factor)
        {
            _windowBegan = (now, raftTerm);
        }
        else if (raftTerm - window.RaftTerm >= TooManyTerms)
        {
            OnElectionsFail();
            _windowBegan = (now, raftTerm);
        }

        if (!hasLeader || raftTerm != _calmSince.RaftTerm)
        {
            _calmSince = (now, raftTerm);
        }
        else if (now - _calmSince.At >= Calm && _factor > 1)
        {
            _factor /= 2;
            _calmSince = (now, raftTerm);
        }
    }
}
