using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// Creates loggers that rate-limit identical messages, so that a frequent error cannot flood the log. Debug messages always pass, because a
/// user who enables them expects all of them.
/// </summary>
internal sealed class RepeatFilter(ILoggerFactory inner, TimeProvider timeProvider) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new Filtered(inner.CreateLogger(categoryName), new RepeatGate(timeProvider));

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    /// <summary>Does nothing, because the host owns the inner factory.</summary>
    public void Dispose()
    {
    }

    private sealed class Filtered(ILogger inner, RepeatGate gate) : ILogger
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

            var heldBack = 0;
            if (logLevel <= LogLevel.Debug || gate.Allows($"{eventId.Id} {formatter(state, exception)}", out heldBack))
            {
                inner.Log(logLevel, eventId, state, exception, heldBack == 0 ? formatter : Counting(formatter, heldBack));
            }
        }

        private static Func<TState, Exception?, string> Counting<TState>(Func<TState, Exception?, string> formatter, int heldBack) =>
            (state, exception) => $"{formatter(state, exception)} (Repeated {heldBack} more times since it was last logged.)";
    }
}
