using System.Collections.Concurrent;
using Failover.Raft;
using Microsoft.Extensions.Logging;

namespace Failover.Tests;

internal sealed class RecordingLogger : ILogger<RaftLog>
{
    private readonly Signal _changed = new();

    public ConcurrentQueue<(int Id, LogLevel Level, string Text)> Events { get; } = [];

    /// <summary>Waits for an event, and returns its text.</summary>
    public async Task<string> UntilAsync(int id)
    {
        await _changed.UntilAsync(() => Events.Any(logged => logged.Id == id), $"event {id}");
        return Events.First(logged => logged.Id == id).Text;
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        Events.Enqueue((eventId.Id, logLevel, $"{formatter(state, exception)} {exception}".TrimEnd()));
        _changed.Raise();
    }
}
