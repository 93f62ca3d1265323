using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests;

/// <summary>Keeps what is logged above information, and acts when something is said. Safe to use from any thread.</summary>
internal sealed class LogKeeper : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _alarming = new();
    private readonly ConcurrentDictionary<string, Action> _actions = new();

    /// <summary>What was logged as a warning or worse.</summary>
    public IReadOnlyCollection<string> Alarming => _alarming;

    /// <summary>Forgets what was logged so far.</summary>
    public void Forget() => _alarming.Clear();

    /// <summary>Acts on each line that contains a text, on the thread that logs it.</summary>
    public void When(string text, Action action) => _actions[text] = action;

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        var line = formatter(state, exception);
        if (logLevel >= LogLevel.Warning)
        {
            _alarming.Enqueue($"{eventId.Id} {line} {exception}");
        }

        foreach (var (text, action) in _actions)
        {
            if (line.Contains(text, StringComparison.Ordinal))
            {
                action();
            }
        }
    }

    public void Dispose()
    {
    }
}
