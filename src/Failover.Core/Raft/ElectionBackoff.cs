using Failover.Sessions;

namespace Failover.Raft;

/// <summary>
/// Adapts the election timeouts to load (docs/design/raft.md). When CPUs or disks are overloaded, timeouts that suit an idle cluster either
/// never elect a coordinator or depose each one immediately. All timeouts therefore double when elections fail or repeat although a
/// majority is reachable, and halve step by step while the coordinator is stable.
/// </summary>
/// <remarks>Safety does not depend on these timeouts. Only <see cref="Factor"/> is thread-safe.</remarks>
internal sealed class ElectionBackoff(Timing timing)
{
    /// <summary>Turns a 150 ms timeout into 1.2 s, which is then the time needed to detect a lost coordinator.</summary>
    public const int MaxFactor = 8;

    /// <summary>More new Raft terms within <see cref="Window"/> than the one or two that replacing a lost coordinator takes.</summary>
    private const int TooManyTerms = 4;

    /// <summary>The number of upper election timeouts without a leader after which elections count as failing.</summary>
    private const int ThresholdInTimeouts = 4;

    private volatile int _factor = 1;
    private (TimeSpan At, long RaftTerm)? _windowBegan;
    private (TimeSpan At, long RaftTerm) _stableSince;
    private TimeSpan? _leaderlessSince;

    /// <summary>The period over which new Raft terms are counted, before scaling.</summary>
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a coordinator must be stable before the timeouts are halved. Long, to avoid another burst of elections.</summary>
    public static TimeSpan StablePeriod { get; } = TimeSpan.FromSeconds(20);

    /// <summary>The current timeout multiplier, a power of two.</summary>
    public int Factor => _factor;

    /// <summary>Records whether there is a leader, and in which Raft term. Without one, whether this member could be elected.</summary>
    public void Tick(TimeSpan now, long raftTerm, bool hasLeader, bool isElectable)
    {
        _leaderlessSince = hasLeader ? null : _leaderlessSince ?? now;
        if (_windowBegan is not { } window || now - window.At > Window * Factor)
        {
            _windowBegan = (now, raftTerm);
        }
        else if (raftTerm - window.RaftTerm >= TooManyTerms)
        {
            DoubleTimeouts();
            _windowBegan = (now, raftTerm);
        }

        if (!hasLeader || raftTerm != _stableSince.RaftTerm)
        {
            _stableSince = (now, raftTerm);
        }
        else if (now - _stableSince.At >= StablePeriod && _factor > 1)
        {
            _factor /= 2;
            _stableSince = (now, raftTerm);
        }

        if (now - _leaderlessSince >= timing.UpperElectionTimeout * (ThresholdInTimeouts * Factor))
        {
            _leaderlessSince = now;
            if (isElectable)
            {
                DoubleTimeouts();
            }
        }
    }

    private void DoubleTimeouts() => _factor = Math.Min(_factor * 2, MaxFactor);
}
