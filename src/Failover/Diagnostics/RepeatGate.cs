namespace Failover.Diagnostics;

/// <summary>
/// Suppresses repeated messages. A message passes if it is new or has not occurred for ten seconds. A recurring message passes every five
/// minutes. Thread-safe.
/// </summary>
internal sealed class RepeatGate(TimeProvider timeProvider)
{
    /// <summary>How long a message must be absent to count as new.</summary>
    public static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    /// <summary>The interval at which a recurring message passes.</summary>
    public static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(5);

    /// <summary>The maximum number of distinct messages that are tracked.</summary>
    private const int Capacity = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    /// <param name="message">The key that identifies equal messages.</param>
    /// <param name="heldBack">The number of messages suppressed since the last one that passed.</param>
    public bool Allows(string message, out int heldBack)
    {
        heldBack = 0;
        var now = timeProvider.GetTimestamp();
        lock (_lock)
        {
            if (_entries.TryGetValue(message, out var entry))
            {
                var isNew = timeProvider.GetElapsedTime(entry.Seen, now) >= Quiet
                    || timeProvider.GetElapsedTime(entry.Passed, now) >= RepeatAfter;
                heldBack = entry.HeldBack;
                _entries[message] = isNew ? new Entry(now, now, 0) : new Entry(entry.Passed, now, heldBack + 1);
                return isNew;
            }

            if (_entries.Count == Capacity)
            {
                // Unique messages have filled the table. Clearing it only lets each recurring message pass once more.
                _entries.Clear();
            }

            _entries.Add(message, new Entry(now, now, 0));
            return true;
        }
    }

    private readonly record struct Entry(long Passed, long Seen, int HeldBack);
}
