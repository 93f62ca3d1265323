using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Forwards DotNext's warnings and errors as events 3100 and 3101, except those that it logs in normal operation.</summary>
internal sealed class DotNextLogger(ILogger logger, Func<bool> isLeading, TimeProvider time, CancellationToken stopping) : ILogger
{
    /// <summary>Replication to a member threw. That is expected of a request that outlives its leadership.</summary>
    private const int ReplicationThrew = 0;

    /// <summary>A follower lacks earlier entries, as after every restart.</summary>
    private const int ReplicationRejected = 74015;

    /// <summary>A follower is slower than the majority.</summary>
    private const int SlowMember = 74044;

    private readonly LogThrottle _repetitions = new(time);

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel is >= LogLevel.Warning and < LogLevel.None;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (!IsEnabled(logLevel)
            || IsExpected(eventId.Id, exception)
            || !_repetitions.Allows($"{eventId.Id} {exception?.GetType()}", out _))
        {
            return;
        }

        // DotNext may hold its lock, and the application's logger may block or throw.
        var text = formatter(state, exception);
        _ = Task.Run(
            () =>
            {
                if (logLevel == LogLevel.Warning)
                {
                    logger.DotNextWarning(eventId.Id, text, exception);
                }
                else
                {
                    logger.DotNextError(eventId.Id, text, exception);
                }
            },
            CancellationToken.None);
    }

    private bool IsExpected(int eventId, Exception? exception) =>
        stopping.IsCancellationRequested
        || exception is OperationCanceledException
        || eventId is ReplicationRejected or SlowMember
        || (eventId == ReplicationThrew && !isLeading());
}
