using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests;

/// <summary>
/// Knows who watches whose process. A crash that all others watch for is noticed at once, and any other when the lease has run out, which takes
/// long where a test has a long one. For members that are started once.
/// </summary>
internal sealed class CrashWatch
{
    private readonly ConcurrentDictionary<(Watcher By, string Member), bool> _watched = new();

    /// <summary>Listens to a member.</summary>
    public void AddTo(IFailoverBuilder failover) =>
        failover.Services.AddLogging(logging => logging.AddProvider(new Watcher(this)).AddFilter<Watcher>(level => level >= LogLevel.Debug));

    /// <summary>Waits until all others that vote watch a member's process, and crashes it.</summary>
    public async Task CrashAsync(TestCluster cluster, string name)
    {
        await cluster.WaitUntilAsync(
            () => _watched.Keys.Count(watched => watched.Member == name) == cluster.Names.Count(other => other != name),
            () => $"not all others watch {name}, but these are watched: {string.Join(", ", _watched.Keys.Select(watched => watched.Member))}");
        await cluster.CrashAsync(name);
    }

    /// <summary>What one member logs.</summary>
    private sealed class Watcher(CrashWatch watch) : ILoggerProvider, ILogger
    {
        /// <summary>“An idle connection watches member …”.</summary>
        private const int ProcessWatched = 3022;

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (eventId.Id == ProcessWatched && state is IEnumerable<KeyValuePair<string, object?>> values)
            {
                watch._watched[(this, (string)values.First(value => value.Key == "Member").Value!)] = true;
            }
        }

        public void Dispose()
        {
        }
    }
}
