using System.Diagnostics;

namespace Failover.Leases;

/// <summary>
/// The clock for a cluster that runs entirely in this process. It stops while a debugger is paused at a breakpoint, so that the leadership
/// being debugged does not expire. This is safe because no other process could take over. Thread-safe.
/// </summary>
/// <remarks>A debugger may attach at any time. Without one, this clock advances with the underlying clock.</remarks>
internal sealed class BreakpointClock : TimeProvider
{
    /// <summary>How often the clock is sampled while a debugger is attached. A much longer gap indicates a breakpoint.</summary>
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxGap = TimeSpan.FromMilliseconds(300);

    private readonly Lock _gate = new();
    private readonly TimeProvider _clock;
    private readonly Func<bool> _isDebugged;
    private readonly long _maxGap;
    private ITimer? _timer;
    private long _sampledAt;
    private long _pausedTicks;

    internal BreakpointClock(TimeProvider clock, Func<bool> isDebugged)
    {
        _clock = clock;
        _isDebugged = isDebugged;
        _maxGap = clock.ToTimestampTicks(MaxGap);
    }

    /// <summary>Shared by all members in this process, because they measure each other's leases.</summary>
    public static BreakpointClock Instance { get; } = new(BootTimeProvider.Instance, () => Debugger.IsAttached);

    /// <inheritdoc />
    public override long TimestampFrequency => _clock.TimestampFrequency;

    /// <inheritdoc />
    public override long GetTimestamp() => _isDebugged() ? Sample() : _clock.GetTimestamp() - Volatile.Read(ref _pausedTicks);

    private long Sample()
    {
        lock (_gate)
        {
            var now = _clock.GetTimestamp();
            if (_timer is null)
            {
                _timer = _clock.CreateTimer(_ => OnTimer(), null, SampleInterval, SampleInterval);
            }
            else if (now - _sampledAt > _maxGap)
            {
                _pausedTicks += now - _sampledAt;
            }

            _sampledAt = now;
            return now - _pausedTicks;
        }
    }

    private void OnTimer()
    {
        if (_isDebugged())
        {
            Sample();
            return;
        }

        lock (_gate)
        {
            _timer?.Dispose();
            _timer = null;
        }
    }
}
