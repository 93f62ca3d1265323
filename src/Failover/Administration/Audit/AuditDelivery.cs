using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Delivers the audit trail to one sink. After a failure, the sink is asked again where to resume.</summary>
internal sealed class AuditDelivery(IAuditSink sink, ClusterFeed feed, TimeProvider time, ILogger logger)
{
    private const int MaxAtOnce = 100;

    private readonly string _name = sink.GetType().Name;
    private Task _nextChange = Task.CompletedTask;
    private long? _last;
    private string? _origin;

    public AuditBacklog Backlog { get; } = new();

    public Task RunAsync(CancellationToken stoppingToken) => new SupervisedLoop($"audit sink {_name}", WriteNextAsync, time, logger)
    {
        WaitForWork = WaitAsync,
        LogFailure = (error, delay) => logger.AuditSinkFailed(error, _name, delay.TotalSeconds),
    }.RunAsync(stoppingToken);

    /// <summary>The number of records that a recovered history inherited from its predecessor.</summary>
    private static long CountInherited(ClusterState state) =>
        state.Audit.Records.LastOrDefault(record => record.Verb == AuditVerbs.Recovered)?.Number - 1 ?? 0;

    private async ValueTask<bool> WaitAsync(CancellationToken stoppingToken)
    {
        await _nextChange.WaitAsync(stoppingToken).ConfigureAwait(false);
        return true;
    }

    private async Task WriteNextAsync(CancellationToken stoppingToken)
    {
        var changed = feed.NextChange;
        var last = _last ?? await sink.ReadLastNumberAsync(stoppingToken).ConfigureAwait(false);
        var state = feed.State;
        if (_origin is not null && _origin != state.Origin)
        {
            // The new history reuses record numbers. Rewind, or the sink would miss its first records.
            Backlog.Clear();
            last = Math.Min(last, CountInherited(state));
        }

        _origin = state.Origin;
        var records = Backlog.After(last, MaxAtOnce, state.Audit);
        if (records.Count == 0)
        {
            (_last, _nextChange) = (last, changed);
            return;
        }

        if (last > 0 && records[0].Number > last + 1)
        {
            logger.AuditGap(_name, last + 1, records[0].Number - 1);
        }

        // Unknown if the write throws.
        _last = null;
        await sink.WriteAsync(records, stoppingToken).ConfigureAwait(false);
        _last = records[^1].Number;
    }
}
