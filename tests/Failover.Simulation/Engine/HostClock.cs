namespace Failover.Simulation.Engine;

/// <summary>A monotonic clock that reads <c>offset</c> microseconds at true time 0, and drifts by <c>partsPerMillion</c>.</summary>
internal sealed class HostClock(long offset, long partsPerMillion)
{
    private const long Million = 1_000_000;

    public long PartsPerMillion => partsPerMillion;

    /// <summary>Returns the reading at a true time.</summary>
    public TimeSpan Read(long trueTime) => new((offset + trueTime + (trueTime * partsPerMillion / Million)) * 10);

    /// <summary>Returns the first true time at which the clock reads at least the given value.</summary>
    public long TrueTimeAt(TimeSpan local)
    {
        var shown = ((local.Ticks + 9) / 10) - offset;
        var guess = (long)((Int128)shown * Million / (Million + partsPerMillion));
        while (Read(guess) < local)
        {
            guess++;
        }

        return guess;
    }
}
