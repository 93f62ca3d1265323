using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Delivers the audit trail to one sink. After a failure, the sink is asked again where to resume.</summary>
/// <param name="sink">The receiver of the records.</param>
/// <param name="feed">The source of the state.</param>
/// <param name="isCaughtUp">Whether a state includes every entry that was committed before this process started.</param>
/// <param name="metrics">Counts the sink while it fails.</param>
/// <param name="time">The clock of the retries.</param>
/// <param name="logger">Logs failures, gaps and changes of the history.</param>
internal sealed class AuditDelivery(
    IAuditSink sink, ClusterFeed feed, Func<ClusterState, bool> isCaughtUp, FailoverMetrics metrics, TimeProvider time, ILogger logger)
{
    private const int MaxAtOnce = 100;

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(1);

    private readonly string _name = sink.GetType().Name;
    private Task _nextChange = Task.CompletedTask;
    private long? _last;
    private string? _origin;
    private bool _isFailing;

    /// <summary>The audit file's last record, until it is known whether that belongs to the cluster's history.</summary>
    private AuditRecord? _unverified;

    /// <summary>The number after which a new history continues, until the sink has accepted the first of its records.</summary>
    private long? _rewoundTo;

    public AuditBacklog Backlog { get; } = new();

    public Task RunAsync(CancellationToken stoppingToken)
    {
        metrics.AuditSinkAdded(_name);
        return new SupervisedLoop($"audit sink {_name}", DeliverAsync, time, logger)
        {
            WaitForWork = WaitAsync,
            HangTimeout = HangTimeout,
            LogHang = OnHang,
            LogFailure = OnFailure,
        }.RunAsync(stoppingToken);
    }

    /// <summary>The number of records that a recovered history inherited from its predecessor.</summary>
    private static long CountInherited(ClusterState state) =>
        state.Audit.Records.LastOrDefault(record => record.Verb == AuditVerbs.Recovered)?.Number - 1 ?? 0;

    private async ValueTask<bool> WaitAsync(CancellationToken stoppingToken)
    {
        await _nextChange.WaitAsync(stoppingToken).ConfigureAwait(false);
        return true;
    }

    private async Task DeliverAsync(CancellationToken stoppingToken)
    {
        await WriteNextAsync(stoppingToken).ConfigureAwait(false);
        SetFailing(false);
    }

    private async Task WriteNextAsync(CancellationToken stoppingToken)
    {
        var changed = feed.NextChange;
        _last ??= await ReadLastNumberAsync(stoppingToken).ConfigureAwait(false);
        var state = feed.State;
        if (!TryFollowHistory(state, _last.Value))
        {
            _nextChange = changed;
            return;
        }

        var last = _rewoundTo ?? _last.Value;
        var records = Backlog.After(last, MaxAtOnce, state.Audit);
        if (records.Count == 0)
        {
            _nextChange = changed;
            return;
        }

        if (last > 0 && records[0].Number > last + 1)
        {
            logger.AuditGap(_name, last + 1, records[0].Number - 1);
        }

        try
        {
            await sink.WriteAsync(records, stoppingToken).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not AuditSpaceException)
        {
            // The write may have been partial. A stopped file keeps its position, so that a gap is still noticed after a rotation.
            _last = null;
            throw;
        }

        _last = records[^1].Number;
        _rewoundTo = null;
        if (_last >= state.Audit.Count && sink is JsonLinesAuditSink file)
        {
            file.OnCaughtUp();
        }
    }

    /// <summary>Only the built-in file provides the whole record, whose hash identifies its history.</summary>
    private async Task<long> ReadLastNumberAsync(CancellationToken stoppingToken)
    {
        if (sink is not JsonLinesAuditSink file)
        {
            return await sink.ReadLastNumberAsync(stoppingToken).ConfigureAwait(false);
        }

        _unverified = await file.ReadLastRecordAsync(stoppingToken).ConfigureAwait(false);
        return _unverified?.Number ?? 0;
    }

    /// <summary>Rewinds if the sink ends in another history, because a new one reuses its record numbers.</summary>
    /// <returns>False while this member has applied too little to determine that.</returns>
    private bool TryFollowHistory(ClusterState state, long last)
    {
        if (_origin is not null && _origin != state.Origin)
        {
            Backlog.Clear();
            Rewind(last, _unverified is null ? Math.Min(_rewoundTo ?? last, CountInherited(state)) : 0);
        }

        _origin = state.Origin;
        if (_unverified is { } record && _rewoundTo is null)
        {
            if (state.Audit.Count < record.Number && !isCaughtUp(state))
            {
                return false;
            }

            if (IsOfAnotherHistory(record, state.Audit))
            {
                // It is unknown which records the two histories share, and a repetition is harmless.
                Rewind(last, 0);
            }
        }

        _unverified = null;
        return true;
    }

    /// <summary>False if neither the record nor its successor is retained. That is logged as a gap, and skips no retained record.</summary>
    private bool IsOfAnotherHistory(AuditRecord record, AuditTrail trail)
    {
        if (trail.Count < record.Number)
        {
            return true;
        }

        if (Backlog.Find(record.Number, trail) is { } own)
        {
            return own.Hash != record.Hash;
        }

        return Backlog.Find(record.Number + 1, trail) is { } next && AuditChain.FirstBroken([record, next]) is not null;
    }

    private void Rewind(long last, long number)
    {
        _rewoundTo = number;
        if (number < last)
        {
            logger.AuditHistoryChanged(_name, last);
        }
    }

    private void OnFailure(Exception error, TimeSpan delay)
    {
        SetFailing(true);
        logger.AuditSinkFailed(error, _name, delay.TotalSeconds);
    }

    private void OnHang()
    {
        SetFailing(true);
        logger.BackgroundServiceHung($"audit sink {_name}", HangTimeout.TotalSeconds);
    }

    /// <summary>Thread-safe, because a hang is reported on a timer.</summary>
    private void SetFailing(bool isFailing)
    {
        if (Interlocked.Exchange(ref _isFailing, isFailing) != isFailing)
        {
            metrics.AuditSinkChanged(_name, isFailing);
        }
    }
}
