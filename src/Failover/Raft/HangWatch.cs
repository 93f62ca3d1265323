namespace Failover.Raft;

/// <summary>
/// Detects that the driver's oldest input, or a disk write, has been pending for too long (docs/design/raft.md).
/// <c>busySince</c> returns null while idle, and <c>interval</c> is the time between checks. Not thread-safe.
/// </summary>
internal sealed class HangWatch(Func<TimeSpan?> busySince, Func<TimeSpan> limit, TimeSpan interval, TimeProvider time)
{
    private const int MaxFactor = 16;

    /// <summary>How long the limit stays raised after the last <see cref="BackOff"/>.</summary>
    private static readonly TimeSpan BackoffDuration = TimeSpan.FromMinutes(1);

    private readonly TimeSpan _maxStep = 2 * interval;
    private long _checkedAt = time.GetTimestamp();
    private TimeSpan? _busySince;
    private int _factor = 1;
    private long _backedOffAt;

    /// <summary>The operation that caused the last <see cref="BackOff"/>. It stays hung, because it may never end.</summary>
    private TimeSpan? _hungSince;

    /// <summary>How long the current operation had been pending at the last check.</summary>
    public TimeSpan BusyFor { get; private set; }

    /// <summary>
    /// Checks whether the timeout has elapsed. At most two intervals count per check, because the whole process may have been paused.
    /// </summary>
    public bool IsHung()
    {
        var since = busySince();
        var passed = time.GetElapsedTime(_checkedAt);
        _checkedAt = time.GetTimestamp();
        if (since is null || since != _busySince)
        {
            BusyFor = TimeSpan.Zero;
        }
        else
        {
            BusyFor += passed < _maxStep ? passed : _maxStep;
        }

        _busySince = since;
        if (time.GetElapsedTime(_backedOffAt) >= BackoffDuration)
        {
            _factor = 1;
        }

        return BusyFor >= limit() * (since == _hungSince ? 1 : _factor);
    }

    /// <summary>Doubles the limit for the operations after the hung one, so that work which is merely long eventually fits.</summary>
    public void BackOff()
    {
        if (_hungSince != _busySince)
        {
            _hungSince = _busySince;
            _factor = Math.Min(2 * _factor, MaxFactor);
            _backedOffAt = _checkedAt;
        }
    }
}
