using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// Creates loggers that each apply a <see cref="LogThrottle"/>, so that a frequent error cannot flood the log. Debug messages always pass,
/// because a user who enables them expects all of them.
/// </summary>
internal sealed class ThrottledLoggerFactory(ILoggerFactory inner, TimeProvider timeProvider) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) =>
        new ThrottledLogger(inner.CreateLogger(categoryName), new LogThrottle(timeProvider));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    /// <summary>Does nothing, because the host owns the inner factory.</summary>
    public void Dispose()
    {
    }

    private sealed class ThrottledLogger(ILogger inner, LogThrottle throttle) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (!inner.IsEnabled(logLevel))
            {
                return;
            }

            (int Repeats, int) suppressed = default;
            if (logLevel <= LogLevel.Debug || throttle.Allows($"{eventId.Id} {formatter(state, exception)}", out suppressed))
            {
                inner.Log(logLevel, eventId, state, exception, WithCount(formatter, suppressed.Repeats));
            }
        }

        private static Func<TState, Exception?, string> WithCount<TState>(Func<TState, Exception?, string> formatter, int repeats) =>
            repeats == 0
                ? formatter
                : (state, exception) =>
                    $"{formatter(state, exception)} (Repeated {CountText.Of(repeats, "more time")} since it was last logged.)";
    }
}
