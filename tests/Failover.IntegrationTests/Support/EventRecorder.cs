using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests;

/// <summary>Keeps what members log, by event id. Disposed of with the class of a test that failed, it writes that to the output.</summary>
internal sealed class EventRecorder : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<(DateTimeOffset At, int Id, string Text)> _events = new();

    public IEnumerable<string> Of(int id) => _events.Where(logged => logged.Id == id).Select(logged => logged.Text);

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        _events.Enqueue((TimeProvider.System.GetUtcNow(), eventId.Id, $"{formatter(state, exception)} {exception?.Message}".TrimEnd()));

    public void Dispose()
    {
        if (TestContext.Current is { TestState.Result: TestResult.Failed, TestOutputHelper: { } output })
        {
            foreach (var (at, id, text) in _events)
            {
                output.WriteLine($"{at:HH:mm:ss.fff} {id} {text}");
            }
        }
    }
}
