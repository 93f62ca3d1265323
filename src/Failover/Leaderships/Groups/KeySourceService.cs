using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Leaderships;

/// <summary>Runs the key sources of all groups, each independently of the others.</summary>
internal sealed class KeySourceService(
    FailoverRegistrations registrations,
    ElectionGroups groups,
    DriverContext driver,
    HostStart start,
    IServiceScopeFactory scopes,
    FailoverMetrics metrics,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers) : BackgroundService
{
    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Like a leader service, a source may rely on the other hosted services, such as one that migrates its database.
        await start.Ended.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var logger = loggers.CreateLogger(LogCategories.ElectionGroups);
        var readers = registrations.KeySources.Values
            .Select(use => new KeySourceReader(use, groups, driver, scopes, metrics, time, logger));
        await Task.WhenAll(readers.Select(reader => reader.RunAsync(stoppingToken))).ConfigureAwait(false);
    }
}
