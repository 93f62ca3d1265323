using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.TestSupport;

/// <summary>
/// Crashes a member only after all others have an idle connection to it, so that they detect the crash without waiting for its lease.
/// Works for members that are started once.
/// </summary>
internal sealed class CrashWatch
{
    /// <summary>The event that reports an idle connection to another member.</summary>
    private const int ProcessWatched = 3022;

    private readonly ConcurrentDictionary<(LogRecorder By, string Member), bool> _watched = new();

    /// <summary>Listens to a member.</summary>
    public void AddTo(IFailoverBuilder failover)
    {
        var log = new LogRecorder();
        log.Logged += record =>
        {
            if (record.Id.Id == ProcessWatched)
            {
                _watched[(log, record.GetStructuredStateValue("Member")!)] = true;
            }
        };
        failover.Services.AddLogging(logging => logging.AddProvider(log).AddFilter<LogRecorder>(level => level >= LogLevel.Debug));
    }

    /// <summary>Waits until all other voters watch a member's process, and crashes it.</summary>
    public async Task CrashAsync(TestCluster cluster, string name)
    {
        await cluster.WaitUntilAsync(
            () => _watched.Keys.Count(watched => watched.Member == name) == cluster.Names.Count(other => other != name),
            () => $"not all others watch {name}, but these are watched: {string.Join(", ", _watched.Keys.Select(watched => watched.Member))}");
        await cluster.CrashAsync(name);
    }
}
