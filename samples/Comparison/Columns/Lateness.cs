using System.Collections.Concurrent;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>Measures this process's wake-up delay, which indicates that the machine is overloaded.</summary>
/// <param name="interval">The intended sleep interval.</param>
internal sealed class Lateness(TimeSpan interval)
{
    private static readonly TimeSpan TooLate = TimeSpan.FromMilliseconds(300);

    private readonly ConcurrentQueue<long> _tooLateAt = new();
    private long _wokeAt = BootClock.NowNanoseconds;
    private long _mostNanoseconds;

    /// <summary>Records a wake-up. Must not be called concurrently. The other methods are thread-safe.</summary>
    public void Woke(long now)
    {
        var late = now - _wokeAt - (long)interval.TotalNanoseconds;
        _wokeAt = now;
        if (late > TooLate.TotalNanoseconds)
        {
            _tooLateAt.Enqueue(now);
        }

        if (late > Interlocked.Read(ref _mostNanoseconds))
        {
            Interlocked.Exchange(ref _mostNanoseconds, late);
        }
    }

    /// <summary>Returns and resets the maximum delay.</summary>
    public TimeSpan TakeMost() => TimeSpan.FromMicroseconds(Interlocked.Exchange(ref _mostNanoseconds, 0) / 1e3);

    /// <summary>Whether any wake-up in a period was late enough that tasks were delayed by the machine's load.</summary>
    /// <param name="from">The start of the period.</param>
    /// <param name="until">The end of the period, or null for now.</param>
    public bool WasTooLate(long from, long? until) => _tooLateAt.Any(at => at >= from && at <= (until ?? long.MaxValue));
}
