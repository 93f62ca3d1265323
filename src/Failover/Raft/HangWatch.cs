namespace Failover.Raft;

/// <summary>
/// Detects that the driver's oldest input, or a disk write, has been pending for too long (docs/design/raft.md).
/// <c>busySince</c> returns null while idle, and <c>interval</c> is the time between checks. Not thread-safe.
/// </summary>
internal sealed class HangWatch(Func<TimeSpan?> busySince, Func<TimeSpan> limit, TimeSpan interval, TimeProvider time)
{
    private readonly TimeSpan _maxStep = 2 * interval;
    private long _checkedAt = time.GetTimestamp();
    private TimeSpan? _busySince;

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
        return BusyFor >= limit();
    }
}
