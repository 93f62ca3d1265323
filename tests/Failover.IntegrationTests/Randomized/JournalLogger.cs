using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Writes a member's log to the journal, so that all members and the schedule share one timeline.</summary>
internal sealed class JournalLogger(Journal journal, string member) : ILoggerProvider, ILogger
{
    /// <summary>The first error that the member logged, or null.</summary>
    public string? FirstError { get; private set; }

    /// <summary>Called after each entry, on the thread that logs it.</summary>
    public Action<LogLevel, EventId, Exception?>? Logged { get; init; }

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        var line = $"{member} {logLevel} {eventId.Id} {formatter(state, exception)} {exception}";
        FirstError ??= logLevel >= LogLevel.Error && exception is not null ? line : null;
        journal.Log(line);
        Logged?.Invoke(logLevel, eventId, exception);
    }

    public void Dispose()
    {
    }
}
