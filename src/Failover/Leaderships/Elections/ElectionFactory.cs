using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Creates elections, leader service runners and handler pumps with their dependencies from the host.</summary>
internal sealed class ElectionFactory(
    ClusterSettings settings,
    FailoverRegistrations registrations,
    IServiceScopeFactory scopes,
    HostStart start,
    IMemberDriver driver,
    LeaseWatchdog watchdog,
    FailoverMetrics metrics,
    RepeatedErrors repeats,
    ServiceSupervisor supervisor,
    FailedHost host,
    ClusterFeed feed,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    GuardedLoggerFactory loggerFactory)
{
    private readonly ILogger _electionLogger = loggerFactory.CreateLogger(LogCategories.LeaderElection);
    private readonly ILogger _handlerLogger = loggerFactory.CreateLogger(LogCategories.HandlerPump);
    private readonly ILogger _serviceLogger = loggerFactory.CreateLogger(LogCategories.LeaderServiceRunner);

    /// <summary>Creates an election and its leader service runners without starting them.</summary>
    public LeaderElection Create(string name, ElectionOptions options, ElectionKey? key = null)
    {
        LeaderServiceRunner[] runners = [.. CreateRunners(name, options, key)];
        return new LeaderElection(name, runners, start, driver, watchdog, settings.ConfirmTimeout, timeProvider, _electionLogger, key)
        {
            Progress = options.ProgressTimeout is { } timeout
                ? new ProgressMonitor(timeout, runners, driver, host, repeats, metrics, timeProvider, _serviceLogger)
                : null,
        };
    }

    /// <summary>Creates and starts a handler's event queue.</summary>
    public HandlerPump CreatePump(ILeadershipHandler handler) => new(handler, metrics, repeats, timeProvider, _handlerLogger);

    private IEnumerable<LeaderServiceRunner> CreateRunners(string election, ElectionOptions options, ElectionKey? key)
    {
        var partition = PartitionSet.Find(settings.PartitionSets, election);
        foreach (var use in registrations.LeaderServices.Of(key?.Group ?? partition?.Set ?? election))
        {
            yield return new LeaderServiceRunner(
                use, options, scopes, driver, supervisor, repeats, host, feed, metrics, timeProvider, _serviceLogger)
            {
                Partition = partition,
                MaxStopTime = settings.MaxStopTime,
            };
        }
    }
}
