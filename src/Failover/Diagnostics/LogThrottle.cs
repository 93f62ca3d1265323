namespace Failover.Diagnostics;

/// <summary>
/// Decides which log messages to suppress. A message passes if it is new or has not occurred for ten seconds, and a recurring message
/// passes every five minutes. At most <paramref name="maxPerWindow"/> messages of any kind pass in ten seconds. Thread-safe.
/// </summary>
internal sealed class LogThrottle(TimeProvider timeProvider, int maxPerWindow = int.MaxValue)
{
    /// <summary>The period of the overall limit, and how long a message must be absent to count as new.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RepeatInterval = TimeSpan.FromMinutes(5);

    private const int MaxKeys = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private long _windowStart = timeProvider.GetTimestamp();
    private int _passedInWindow;
    private int _suppressed;

    /// <param name="key">Identifies equal messages.</param>
    /// <param name="suppressed">
    /// The number of repeats since this message last passed, and the number of all messages suppressed since any message passed.
    /// </param>
    public bool Allows(string key, out (int Repeats, int Total) suppressed)
    {
        lock (_lock)
        {
            var now = timeProvider.GetTimestamp();
            if (timeProvider.GetElapsedTime(_windowStart, now) >= Window)
            {
                (_windowStart, _passedInWindow) = (now, 0);
            }

            var isKnown = _entries.TryGetValue(key, out var entry);
            if (!isKnown && _entries.Count == MaxKeys)
            {
                // Unique messages have filled the table. Clearing it only lets each recurring message pass once more.
                _entries.Clear();
            }

            var isRepeat = isKnown
                && timeProvider.GetElapsedTime(entry.SeenAt, now) < Window
                && timeProvider.GetElapsedTime(entry.PassedAt, now) < RepeatInterval;
            _entries[key] = isRepeat ? new Entry(entry.PassedAt, now, entry.Repeats + 1) : new Entry(now, now, 0);
            suppressed = (entry.Repeats, _suppressed);
            if (isRepeat || _passedInWindow == maxPerWindow)
            {
                _suppressed++;
                return false;
            }

            _passedInWindow++;
            _suppressed = 0;
            return true;
        }
    }

    private readonly record struct Entry(long PassedAt, long SeenAt, int Repeats);
}
