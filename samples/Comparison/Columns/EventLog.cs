using System.Collections.Concurrent;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>The most recent events of one cluster. Thread-safe.</summary>
internal sealed class EventLog
{
    private const int MaxEntries = 60;

    private readonly ConcurrentQueue<(long At, string Text)> _entries = new();
    private readonly long _began = BootClock.NowNanoseconds;

    public void Add(string text)
    {
        _entries.Enqueue((BootClock.NowNanoseconds, text));
        while (_entries.Count > MaxEntries)
        {
            _entries.TryDequeue(out _);
        }
    }

    /// <summary>Returns the events before a time in nanoseconds, oldest first.</summary>
    public IEnumerable<LogEntry> Before(long until) =>
        _entries.Where(entry => entry.At < until).Select(entry => new LogEntry((entry.At - _began) / 1e9, entry.Text));

    public void Clear() => _entries.Clear();
}
