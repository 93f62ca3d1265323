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
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxGap = TimeSpan.FromMilliseconds(300);

    private readonly Lock _gate = new();
    private readonly TimeProvider _clock;
    private readonly Func<bool> _isDebugged;
    private readonly long _longestGap;
    private ITimer? _look;
    private long _lookedAt;
    private long _stoodStill;

    /// <param name="clock">The underlying clock, which keeps running at a breakpoint.</param>
    /// <param name="isDebugged">Whether a debugger is attached now.</param>
    internal BreakpointClock(TimeProvider clock, Func<bool> isDebugged)
    {
        _clock = clock;
        _isDebugged = isDebugged;
        _longestGap = clock.ToTimestampTicks(MaxGap);
    }

    /// <summary>Shared by all members in this process, because they measure each other's leases.</summary>
    public static BreakpointClock Instance { get; } = new(BootTimeProvider.Instance, () => Debugger.IsAttached);

    /// <inheritdoc />
    public override long TimestampFrequency => _clock.TimestampFrequency;

    /// <inheritdoc />
    public override long GetTimestamp() => _isDebugged() ? Look() : _clock.GetTimestamp() - Volatile.Read(ref _stoodStill);

    private long Look()
    {
        lock (_gate)
        {
            var now = _clock.GetTimestamp();
            if (_look is null)
            {
                _look = _clock.CreateTimer(_ => LookAgain(), null, LookInterval, LookInterval);
            }
            else if (now - _lookedAt > _longestGap)
            {
                _stoodStill += now - _lookedAt;
            }

            _lookedAt = now;
            return now - _stoodStill;
        }
    }

    private void LookAgain()
    {
        if (_isDebugged())
        {
            Look();
            return;
        }

        lock (_gate)
        {
            _look?.Dispose();
            _look = null;
        }
    }
}
