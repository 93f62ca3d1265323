using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Delivers the audit trail to the application's sinks, each at its own pace.</summary>
internal sealed class AuditPump(
    IEnumerable<IAuditSink> sinks,
    ClusterFeed feed,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    ILoggerFactory loggers) : BackgroundService
{
    private const int MaxAtOnce = 100;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.AuditPump);
    private readonly (IAuditSink Sink, AuditBacklog Backlog)[] _sinks = [.. sinks.Select(sink => (sink, new AuditBacklog()))];

    /// <summary>Subscribes before the member joins, because <see cref="ExecuteAsync"/> may start later.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var (_, backlog) in _sinks)
        {
            feed.Audited += backlog.Add;
        }

        return base.StartAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(_sinks.Select(each => FeedAsync(each.Sink, each.Backlog, stoppingToken)));

    /// <summary>The number of records that a recovered history inherited from its predecessor.</summary>
    private static long CountInherited(ClusterState state) =>
        state.Audit.Records.LastOrDefault(record => record.Verb == AuditVerbs.Recovered)?.Number - 1 ?? 0;

    private async Task FeedAsync(IAuditSink sink, AuditBacklog backlog, CancellationToken stoppingToken)
    {
        long? last = null;
        string? origin = null;
        while (true)
        {
            var changed = feed.NextChange;
            try
            {
                last ??= await sink.ReadLastNumberAsync(stoppingToken).ConfigureAwait(false);
                var state = feed.State;
                if (origin is not null && origin != state.Origin)
                {
                    // The new history reuses record numbers. Rewind, or the sink would miss its first records.
                    backlog.Clear();
                    last = Math.Min(last.Value, CountInherited(state));
                }

                origin = state.Origin;
                var records = backlog.After(last.Value, MaxAtOnce, state.Audit);
                if (records.Count > 0)
                {
                    if (last > 0 && records[0].Number > last + 1)
                    {
                        _logger.AuditGap(sink.GetType().Name, last.Value + 1, records[0].Number - 1);
                    }

                    await sink.WriteAsync(records, stoppingToken).ConfigureAwait(false);
                    last = records[^1].Number;
                    continue;
                }

                await changed.WaitAsync(stoppingToken).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
#pragma warning disable CA1031 // Application code may throw anything; the records are kept and retried.
            catch (Exception error)
#pragma warning restore CA1031
            {
                _logger.AuditSinkFailed(LogText.Of(error), sink.GetType().Name, RetryDelay.TotalSeconds);
                last = null;
                await Task.Delay(RetryDelay, timeProvider, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
