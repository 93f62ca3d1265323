using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Writes a member's log to the journal, so that all members and the schedule share one timeline.</summary>
internal sealed class JournalLogger(Journal journal, string member) : ILoggerProvider, ILogger
{
    /// <summary>The first error that the member logged, or null.</summary>
    public string? FirstError { get; private set; }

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
    }

    public void Dispose()
    {
    }
}
