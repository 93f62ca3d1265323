namespace Failover.Consensus;

/// <summary>
/// Detects that the driver's oldest input, or a write to the disk, has waited for too long (docs/design/raft.md). Not thread-safe.
/// </summary>
/// <param name="busySince">When it began with what it is busy with; null while it is idle.</param>
/// <param name="limit">How long is too long.</param>
/// <param name="interval">How often this is asked.</param>
/// <param name="time">Measures between two looks.</param>
internal sealed class HangWatch(Func<TimeSpan?> busySince, Func<TimeSpan> limit, TimeSpan interval, TimeProvider time)
{
    private readonly TimeSpan _most = 2 * interval;
    private long _lookedAt = time.GetTimestamp();
    private TimeSpan? _busySince;

    /// <summary>For how long it had been busy with one thing at the last check.</summary>
    public TimeSpan BusyFor { get; private set; }

    /// <summary>
    /// Checks whether it is too long. The whole process may have been paused between two checks, so no more than two intervals count.
    /// </summary>
    public bool IsHung()
    {
        var (since, passed) = (busySince(), time.GetElapsedTime(_lookedAt));
        _lookedAt = time.GetTimestamp();
        BusyFor = since is null || since != _busySince ? TimeSpan.Zero : BusyFor + (passed < _most ? passed : _most);
        _busySince = since;
        return BusyFor >= limit();
    }
}
