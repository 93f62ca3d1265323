using Failover.Diagnostics;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>Describes the changes of promotion requests for the <see cref="ChangeLog"/>.</summary>
internal sealed class RequestReporter(DriverContext context, ILogger logger)
{
    /// <summary>
    /// An approved drain or balance approves its own requests, and a deleted key's request ends when the other replicas leave. Only one
    /// that stays open this long is a warning.
    /// </summary>
    private static readonly TimeSpan PlannedWait = TimeSpan.FromSeconds(5);

    /// <summary>The requests that planned work has opened in the current entry.</summary>
    private readonly List<PromotionRequest> _planned = [];

    public ElectionChange Describe(ClusterState state, ClusterEvent.RequestChanged changed)
    {
        var request = changed.Request;
        var isEarly = changed.Step == RequestStep.Opened
            || (changed.Step == RequestStep.Revised && request.RevisedAt - request.OpenedAt < PlannedWait);
        var change = Describe(state, request, changed.Step);
        if (!isEarly || !IsPlanned(state.Elections.GetValueOrDefault(request.Election)))
        {
            return change;
        }

        if (changed.Step == RequestStep.Opened)
        {
            _planned.Add(request);
        }

        return logger.Summarized("Planned work opened or revised a promotion request in", request.Election, LogLevel.Debug, change.Log);
    }

    /// <summary>Starts the wait for the planned requests of an applied entry.</summary>
    public void Complete()
    {
        if (_planned.Count > 0)
        {
            WarnIfStillOpenAsync([.. _planned]).Discard(logger);
            _planned.Clear();
        }
    }

    /// <summary>A request that ends with a promotion is logged at Debug, because the promotion is logged anyway.</summary>
    public ElectionChange Describe(ClusterState state, ClusterEvent.RequestClosed closed) => logger.Summarized(
        $"A promotion request was closed ({closed.How}) in",
        closed.Request.Election,
        state.Elections.GetValueOrDefault(closed.Request.Election) is { IsVacant: false } ? LogLevel.Debug : LogLevel.Information,
        level => logger.RequestClosed(level, closed.Request.Election, closed.Request.Number, closed.How));

    private static bool IsPlanned(ElectionState? election) => election switch
    {
        { Cause: VacancyCause.Operator } => PlanMark.Find(election.Reason) is not null,
        { Cause: VacancyCause.HandedOver } when ReleaseReasons.IsLeave(election.Reason) => true,
        { Cause: VacancyCause.HandedOver, Last: { } last } => PlanTexts.IsDrainRelease(election.Reason, last.Leader.Member),
        _ => false,
    };

    private async Task WarnIfStillOpenAsync(PromotionRequest[] opened)
    {
        await Task.Delay(PlannedWait, context.TimeProvider).ConfigureAwait(false);
        if (context.IsStopping)
        {
            return;
        }

        var state = context.Feed.State;
        foreach (var request in opened)
        {
            if (state.Elections.GetValueOrDefault(request.Election)?.Request is { } open && open.Number == request.Number)
            {
                context.Changes.Add(Describe(state, open, RequestStep.Opened));
                context.Changes.Schedule();
            }
        }
    }

    private ElectionChange Describe(ClusterState state, PromotionRequest request, RequestStep change)
    {
        var (election, number) = (request.Election, request.Number);
        var candidate = request.Candidate?.Member ?? "no candidate";
        var (given, needed) = (ApprovalText.CountOf(request), request.ApprovalsNeeded);
        var (term, why) = (state.TermAfter(request.Term), LogText.Of(request.Why));
        return change switch
        {
            RequestStep.Opened => Alarm(
                "await approval", level => logger.RequestOpened(level, election, number, candidate, term, needed, why)),
            RequestStep.Revised => Alarm(
                "were revised", level => logger.RequestRevised(level, election, number, request.Revision, candidate)),
            RequestStep.TimedOut => Alarm("timed out", level => logger.RequestTimedOut(level, election, number, candidate)),
            RequestStep.Escalated => Alarm(
                "timed out and remain open", level => logger.RequestEscalated(level, election, number), LogLevel.Critical),

            // The promotion that follows the last approval is logged anyway.
            _ => logger.Summarized(
                "A promotion request received an approval in",
                election,
                given < needed ? LogLevel.Information : LogLevel.Debug,
                level => logger.RequestApproved(level, election, number, request.Revision, given, needed)),
        };

        ElectionChange Alarm(string step, Action<LogLevel> log, LogLevel severity = LogLevel.Warning) =>
            new(step, election, severity, log, (_, all) => logger.ManyRequestsChanged(all.Count - 1, step)) { KeepsFirst = true };
    }
}
