namespace Comparison.Measuring;

/// <summary>Samples of the workload's progress over time. Thread-safe.</summary>
internal sealed class WorkLog
{
    private readonly Lock _lock = new();
    private readonly List<WorkSample> _samples = [];

    public void Add(WorkSample sample)
    {
        lock (_lock)
        {
            _samples.Add(sample);
        }
    }

    public IReadOnlyList<WorkSample> Since(long at)
    {
        lock (_lock)
        {
            var from = _samples.FindLastIndex(sample => sample.At < at) + 1;
            return _samples[from..];
        }
    }

    /// <summary>Returns the number of tasks that were done between the first and the last sample of a period.</summary>
    public long DoneBetween(long from, long until) =>
        Since(from).TakeWhile(sample => sample.At <= until).ToArray() is [var first, .., var last] ? last.Done - first.Done : 0;

    /// <summary>Discards samples older than the given time.</summary>
    public void Forget(long before)
    {
        lock (_lock)
        {
            _samples.RemoveAll(sample => sample.At < before);
        }
    }

    /// <summary>Tasks done in each whole second before now, oldest first.</summary>
    public IReadOnlyList<double> PerSecond(long now, int seconds)
    {
        const long Second = 1_000_000_000;
        var samples = Since(now - ((seconds + 2) * Second));
        if (samples.Count < 2)
        {
            return [];
        }

        List<double> rates = [];
        for (var end = now - (now % Second) - ((seconds - 1) * Second); end <= now; end += Second)
        {
            if (end - Second >= samples[0].At)
            {
                rates.Add(Math.Max(0, DoneAt(samples, end) - DoneAt(samples, end - Second)));
            }
        }

        return rates;
    }

    /// <summary>
    /// Counts the tasks that took longer than the limit. The n-th completion is matched with the n-th submission, so the accuracy depends
    /// on the sampling rate. An unfinished task counts as waiting until the last sample.
    /// </summary>
    /// <param name="samples">The samples, oldest first.</param>
    /// <param name="limit">The maximum latency that does not count as a delay.</param>
    /// <param name="submittedUntil">Tasks submitted after this time are ignored.</param>
    public static int CountDelayed(IReadOnlyList<WorkSample> samples, TimeSpan limit, long submittedUntil = long.MaxValue)
    {
        var delayed = 0;
        var done = 0;
        for (var i = 1; i < samples.Count && samples[i].At <= submittedUntil; i++)
        {
            // Find when the last task submitted by this sample was completed.
            while (done < samples.Count && samples[done].Done < samples[i].Generated)
            {
                done++;
            }

            var at = done < samples.Count ? samples[done].At : samples[^1].At;
            if (at - samples[i].At > limit.TotalNanoseconds)
            {
                delayed += samples[i].Generated - samples[i - 1].Generated;
            }
        }

        return delayed;
    }

    private static double DoneAt(IReadOnlyList<WorkSample> samples, long at)
    {
        for (var i = 1; i < samples.Count; i++)
        {
            if (samples[i].At >= at)
            {
                var (a, b) = (samples[i - 1], samples[i]);
                var share = Math.Clamp((at - a.At) / (double)(b.At - a.At), 0, 1);
                return a.Done + (share * (b.Done - a.Done));
            }
        }

        return samples[^1].Done;
    }
}
