namespace Failover.Diagnostics;

/// <summary>
/// The series of a gauge that is 1 or 0 for each election. A series begins when its election is first added or flagged. It ends only with
/// its election, and only at 0, because an exporter may repeat the last value of a series that is no longer observed. Thread-safe.
/// </summary>
internal sealed class ElectionFlags
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, bool> _lastObserved = new(StringComparer.Ordinal);

    /// <summary>Begins a series at 0.</summary>
    public void Add(string election)
    {
        lock (_lock)
        {
            _lastObserved.TryAdd(election, false);
        }
    }

    /// <summary>
    /// Returns the current value of every series, the flagged ones last. OpenTelemetry merges the series beyond its limit into one, which
    /// keeps the last value.
    /// </summary>
    public KeyValuePair<string, bool>[] Observe(IEnumerable<string> flagged, Func<string, bool> exists)
    {
        lock (_lock)
        {
            foreach (var (election, wasFlagged) in _lastObserved.ToArray())
            {
                if (wasFlagged)
                {
                    _lastObserved[election] = false;
                }
                else if (!exists(election))
                {
                    _lastObserved.Remove(election);
                }
            }

            foreach (var election in flagged)
            {
                _lastObserved[election] = true;
            }

            return [.. _lastObserved.OrderBy(series => series.Value)];
        }
    }
}
