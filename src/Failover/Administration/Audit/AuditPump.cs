using Failover.Audit;
using Failover.Diagnostics;
using Failover.Leases;
using Failover.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Administration;

/// <summary>Delivers the audit trail to the application's sinks, each at its own pace.</summary>
internal sealed class AuditPump(
    IEnumerable<IAuditSink> sinks,
    ClusterFeed feed,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    GuardedLoggerFactory loggers) : BackgroundService
{
    private readonly AuditDelivery[] _deliveries =
        [.. sinks.Select(sink => new AuditDelivery(sink, feed, timeProvider, loggers.CreateLogger(LogCategories.AuditPump)))];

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
}
