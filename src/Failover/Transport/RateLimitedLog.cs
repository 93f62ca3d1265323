using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>
/// Rate-limits log messages caused by peers, and counts those it suppresses. Repeats are throttled by <see cref="RepeatGate"/>, and at most
/// ten messages are written in ten seconds, so that a peer cannot flood the log by varying its requests.
/// </summary>
internal sealed class RateLimitedLog(TimeProvider timeProvider, ILogger logger)
{
    public const int MaxPerWindow = 10;

    public static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    private readonly RepeatGate _gate = new(timeProvider);
    private readonly Lock _lock = new();
    private long _windowStart = timeProvider.GetTimestamp();
    private int _written;
    private int _suppressed;

    /// <param name="subject">The deduplication key: the peer and the reason.</param>
    /// <param name="write">Writes the message, given the number of messages suppressed before it.</param>
    public void Write(string subject, Action<ILogger, int> write)
    {
        int suppressed;
        lock (_lock)
        {
            if (timeProvider.GetElapsedTime(_windowStart) >= Window)
            {
                _windowStart = timeProvider.GetTimestamp();
                _written = 0;
            }

            if (!_gate.Allows(subject, out _) || _written == MaxPerWindow)
            {
                _suppressed++;
                return;
            }

            _written++;
            (suppressed, _suppressed) = (_suppressed, 0);
        }

        write(logger, suppressed);
    }
}
