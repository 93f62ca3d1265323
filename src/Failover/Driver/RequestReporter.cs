using Failover.Diagnostics;
using Failover.Elections;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Logs one entry's changes to promotion requests. If many changed in the same way, as after a crash, one message summarizes them. The
/// first is still logged at its normal level, because operators alert on these events.
/// </summary>
internal sealed class RequestReporter(IReadOnlyList<ClusterEvent> events, ILogger logger)
{
    /// <summary>The number of requests for each kind of change that has been logged so far.</summary>
    private readonly Dictionary<RequestStep, int> _counts = [];

    /// <summary>The state after the entry.</summary>
    public ClusterState State { get; init; } = ClusterState.Initial;

    public void Log(ClusterEvent.RequestChanged changed)
    {
        if (_counts.TryGetValue(changed.Step, out var count))
        {
            Log(changed, isCounted: count > ManyVacancies.MaxIndividual);
            return;
        }

        _counts[changed.Step] = count = events.OfType<ClusterEvent.RequestChanged>().Count(other => other.Step == changed.Step);
        if (Log(changed, isCounted: false) && count > ManyVacancies.MaxIndividual)
        {
            logger.ManyRequestsChanged(count - 1, RequestRules.VerbOf(changed.Step));
        }
    }

    /// <returns>Whether this kind of change is logged as a warning or higher.</returns>
    private bool Log(ClusterEvent.RequestChanged changed, bool isCounted)
    {
        var request = changed.Request;
        var candidate = request.Candidate?.Member ?? "no candidate";
        var level = isCounted ? LogLevel.Debug : LogLevel.Warning;
        switch (changed.Step)
        {
            case RequestStep.Opened:
                var term = State.TermAfter(request.Term);
                logger.RequestOpened(
                    level, request.Election, request.Number, request.ApprovalsNeeded, candidate, term, LogText.Of(request.Why));
                return true;
            case RequestStep.Revised:
                logger.RequestRevised(level, request.Election, request.Number, request.Revision, candidate);
                return true;
            case RequestStep.TimedOut:
                logger.RequestTimedOut(level, request.Election, request.Number, candidate);
                return true;
            case RequestStep.Escalated:
                logger.RequestEscalated(isCounted ? LogLevel.Debug : LogLevel.Critical, request.Election, request.Number);
                return true;
            case RequestStep.Approved:
                logger.RequestApproved(
                    request.Election, request.Number, request.Revision, request.Approvals.Count, request.ApprovalsNeeded);
                return false;
            default:
                return false;
        }
    }
}
