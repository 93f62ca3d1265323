using Failover.Audit;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Administration;

/// <summary>Delivers the audit trail to the application's sinks, each at its own pace.</summary>
internal sealed class AuditPump(
    IEnumerable<IAuditSink> sinks,
    ClusterFeed feed,
    DriverSettings settings,
    FailoverMetrics metrics,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    GuardedLoggerFactory loggers) : BackgroundService
{
    private readonly AuditDelivery[] _deliveries =
    [
        .. sinks.Select(sink => new AuditDelivery(
            sink, feed, state => HasOwnSession(state, settings), metrics, timeProvider, loggers.CreateLogger(LogCategories.AuditPump))),
    ];

    /// <summary>Subscribes before the member joins, because <see cref="ExecuteAsync"/> may start later.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var delivery in _deliveries)
        {
            feed.Audited += delivery.Backlog.Add;
        }

        return base.StartAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(_deliveries.Select(delivery => delivery.RunAsync(stoppingToken)));

    /// <summary>The session of this process was opened after every record that an earlier process could have written.</summary>
    private static bool HasOwnSession(ClusterState state, DriverSettings settings) =>
        state.SessionOf(settings.Session.Member)?.Process == settings.Session.Process;
}
