using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Exercise;

/// <summary>
/// Reads from a member's log whose crash it could confirm. That takes a connection that has been open for half a second; before that, a
/// crash looks like an expired lease.
/// </summary>
internal sealed class CrashWatch : ILoggerProvider, ILogger
{
    private const int ProcessWatched = 3022;

    private readonly ConcurrentDictionary<string, bool> _members = new();

    public bool Watches(string member) => _members.ContainsKey(member);

    public void Forget(string member) => _members.TryRemove(member, out _);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (eventId.Id == ProcessWatched && state is IEnumerable<KeyValuePair<string, object?>> values)
        {
            _members[$"{values.First(value => value.Key == "Member").Value}"] = true;
        }
    }

    public bool IsEnabled(LogLevel logLevel) => true;

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose()
    {
    }
}
