using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Logs this member's leaderships and records their metrics. Runs as a handler, so that slow loggers and meters delay nothing else. A
/// host with only one election has nothing to summarize, and logs at once.
/// </summary>
internal sealed class LeadershipReporter(DriverContext context, bool hasOneElection, FailoverMetrics metrics, ILogger logger)
    : ILeadershipHandler
{
    /// <inheritdoc />
    public Task OnElectedAsync(Leadership leadership, CancellationToken cancellationToken)
    {
        metrics.LeadershipBegan(leadership.Election);
        return ReportAsync(new ElectionChange("elected", leadership.Election, LogLevel.Information, Log, LogSummary) { IsLocal = true });

        void Log(LogLevel level) => logger.Elected(level, leadership.Election, leadership.Term);

        void LogSummary(LogLevel level, IReadOnlyList<ElectionChange> all)
        {
            var names = ChangeSummary.NamesOf(all);
            logger.ManyElected(level, all.Count, names);
        }
    }

    /// <inheritdoc />
    public Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken)
    {
        metrics.LeadershipEnded(leadership.Election);
        var held = (HeldLeadership)leadership;
        var (severity, reason) = (Severity.Of(isExpected: !held.IsLost || context.IsStopping), LogText.Of(held.EndReason));
        return ReportAsync(new ElectionChange("revoked", held.Election, severity, Log, LogSummary) { IsLocal = true, Reason = reason });

        void Log(LogLevel level) => logger.Revoked(level, held.Election, held.Term, reason);

        void LogSummary(LogLevel level, IReadOnlyList<ElectionChange> all)
        {
            var (names, reasons) = (ChangeSummary.NamesOf(all), NameList.Of([.. all.Select(change => change.Reason!).Distinct()]));
            logger.ManyRevoked(level, all.Count, names, reasons);
        }
    }

    private Task ReportAsync(ElectionChange change)
    {
        if (hasOneElection)
        {
            change.Log(change.Level);
        }
        else
        {
            context.Changes.Add(change);
            context.Changes.Schedule();
        }

        return Task.CompletedTask;
    }
}
