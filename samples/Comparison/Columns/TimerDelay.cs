using System.Collections.Concurrent;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>Measures this process's wake-up delay, which indicates that the machine is overloaded.</summary>
internal sealed class TimerDelay(TimeSpan interval)
{
    private static readonly TimeSpan Threshold = TimeSpan.FromMilliseconds(300);

    private readonly ConcurrentQueue<long> _tooLateAt = new();
    private long _wokeAt = BootClock.NowNanoseconds;
    private long _maxNanoseconds;

    /// <summary>Records a wake-up. Must not be called concurrently. The other methods are thread-safe.</summary>
    public void RecordWakeUp(long now)
    {
        var late = now - _wokeAt - (long)interval.TotalNanoseconds;
        _wokeAt = now;
        if (late > Threshold.TotalNanoseconds)
        {
            _tooLateAt.Enqueue(now);
        }

        if (late > Interlocked.Read(ref _maxNanoseconds))
        {
            Interlocked.Exchange(ref _maxNanoseconds, late);
        }
    }

    /// <summary>Returns and resets the maximum delay.</summary>
    public TimeSpan TakeMax() => TimeSpan.FromMicroseconds(Interlocked.Exchange(ref _maxNanoseconds, 0) / 1e3);

    /// <summary>Whether any wake-up in a period was late enough that tasks were delayed by load. A null end means now.</summary>
    public bool WasTooLate(long from, long? until) => _tooLateAt.Any(at => at >= from && at <= (until ?? long.MaxValue));
}
