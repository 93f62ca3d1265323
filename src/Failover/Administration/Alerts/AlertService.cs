using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Failover.Administration;

/// <summary>Monitors the cluster and sends alerts to the configured receivers. Does nothing if there are none.</summary>
internal sealed class AlertService(
    IFailoverOperations operations,
    ClusterFeed feed,
    ClusterSettings settings,
    DriverContext driver,
    HostStart start,
    AlertReceivers receivers,
    AuditSpace auditSpace,
    IOptions<FailoverOptions> options,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>How long the host may take to start before a missing session counts as an outage.</summary>
    private static readonly TimeSpan MaxStartTime = TimeSpan.FromMinutes(5);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.AlertService);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (receivers.All.Count == 0)
        {
            return;
        }

        AlertDelivery[] deliveries = [.. receivers.All.Select(receiver => new AlertDelivery(receivers, receiver, time, _logger))];
        var alerts = options.Value.Alerts;
        var watch = new AlertWatch(alerts.NobodyLeadsFor)
        {
            MaxStopTime = settings.MaxStopTime,
            FindDiskProblem = () => driver.Disk?.Problem,
            HasUnappliedEntry = () => driver.Log is { HasUnappliedEntry: true },
        };
        var voters = new VoterAlertWatch(alerts.VoterDownFor ?? alerts.NobodyLeadsFor);
        var registrations = new RegistrationAlertWatch(alerts.NobodyLeadsFor);
        var keySources = new KeySourceAlertWatch(alerts.NobodyLeadsFor);
        var services = new ServiceAlertWatch();
        var stuckServices = new StuckServiceAlertWatch();
        var certificate = new CertificateAlertWatch();
        var auditFile = new AuditFileAlertWatch();
        var began = time.GetTimestamp();
        var running = deliveries.SelectMany(delivery => new[] { delivery.CheckAsync(stoppingToken), delivery.RunAsync(stoppingToken) });
        await Task.WhenAll([WatchAsync(), .. running]).ConfigureAwait(false);

        async Task WatchAsync()
        {
            // A member joins only after all hosted services have started. A slow start is not an outage, but one that hangs is.
            await start.Ended.WaitAsync(MaxStartTime, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await new SupervisedLoop("alerts", EvaluateAsync, time, _logger) { Interval = () => Interval }
                .RunAsync(stoppingToken).ConfigureAwait(false);
        }

        Task EvaluateAsync(CancellationToken cancellationToken)
        {
            // The status is read first, so that the state is not older than the session that the status reports.
            var (status, state, now) = (operations.Status, feed.State, time.GetElapsedTime(began));
            if (!start.Ended.IsCompleted && status is { HasSession: false, Outage: null })
            {
                status = status with { Outage = "Its host is still starting. Check for a hosted service that blocks the start." };
            }

            foreach (var alert in watch.Evaluate(status, state, now, feed.Abandonment, driver.IsStopping)
                .Concat(services.Evaluate(status, state, now, feed.Clock.Now))
                .Concat(stuckServices.Evaluate(status, now))
                .Concat(voters.Evaluate(status, state, now))
                .Concat(certificate.Evaluate(status, time.GetUtcNow()))
                .Concat(auditFile.Evaluate(status, auditSpace.Shortage))
                .Concat(registrations.Evaluate(status, state, now))
                .Concat(keySources.Evaluate(status, state, now)))
            {
                foreach (var delivery in deliveries)
                {
                    delivery.Post(alert);
                }
            }

            foreach (var delivery in deliveries)
            {
                delivery.RepeatUndelivered(status.HasSession);
            }

            return Task.CompletedTask;
        }
    }
}
