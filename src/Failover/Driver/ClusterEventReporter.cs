using Failover.Diagnostics;
using Failover.Elections;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>Logs and counts the events of applied entries. Cluster-wide events are logged once, by the coordinator.</summary>
internal sealed class ClusterEventReporter(
    MemberSettings member, IReadOnlyCollection<string> members, FailoverMetrics metrics, ILogger logger)
{
    private readonly PolicyReporter _policies = new(member, members, logger);

    /// <summary>Reports an applied entry. Only a new one counts in the metrics; a replayed one does not.</summary>
    public void Report(ClusterState state, IReadOnlyList<ClusterEvent> events, bool isNew, bool isCoordinator)
    {
        _policies.CompareRegistered(state);
        var many = isCoordinator ? ManyVacancies.Of(events.OfType<ClusterEvent.Vacated>().Select(vacated => vacated.Cause)) : null;
        if (many is not null)
        {
            var leaders = events.OfType<ClusterEvent.Vacated>().Select(vacated => vacated.Leader.Member)
                .Distinct().Order(StringComparer.Ordinal);
            logger.ManyVacated(Severity.Of(many), many.Count, many.Describe(), string.Join(", ", leaders));
        }

        var requests = new RequestReporter(events, logger) { State = state };
        foreach (var change in events)
        {
            if (isNew || change is ClusterEvent.SessionOpened or ClusterEvent.SessionClosed)
            {
                Count(state, change);
            }

            if (change is ClusterEvent.PolicySet { Election: var changed })
            {
                _policies.CompareChanged(state, changed);
            }

            if (isCoordinator)
            {
                Log(state, change, many is not null, requests);
            }
        }
    }

    private void Count(ClusterState state, ClusterEvent change)
    {
        switch (change)
        {
            case ClusterEvent.Promoted promoted:
                metrics.Promoted(promoted.Cause, promoted.WithoutLeader);
                break;
            case ClusterEvent.RequestChanged { Step: RequestStep.Opened or RequestStep.Escalated } changed:
                metrics.RequestChanged(changed.Request.Election, changed.Step);
                break;
            case ClusterEvent.SessionOpened or ClusterEvent.SessionClosed:
                metrics.SessionsCounted(state.Members.Values.Count(other => other.Session is not null));
                break;
        }
    }

    /// <summary>Uses the wall clocks of the coordinators that timestamped the vacancy and the promotion.</summary>
    private static void Trace(ClusterEvent.Promoted promoted) => FailoverActivity.Record(
        "promotion",
        promoted.At - (promoted.WithoutLeader ?? promoted.Vacancy),
        promoted.At,
        ("failover.election", promoted.Election),
        ("failover.term", promoted.Term),
        ("failover.leader", promoted.Leader.Member),
        ("failover.cause", FailoverMetrics.NameOf(promoted.Cause)));

    private void Log(ClusterState state, ClusterEvent change, bool isOneOfMany, RequestReporter requests)
    {
        switch (change)
        {
            case ClusterEvent.SessionOpened opened:
                logger.SessionOpened(opened.Session.Id.Member, opened.Session.Id.Incarnation);
                break;
            case ClusterEvent.SessionClosed closed:
                var severity = Severity.Of(closed.Cause);
                logger.SessionClosed(severity, closed.Session.Id.Member, closed.Session.Id.Incarnation, LogText.Of(closed.Reason));
                break;
            case ClusterEvent.Promoted promoted:
                Trace(promoted);
                logger.Promoted(promoted.Election, promoted.Leader.Member, promoted.Term, promoted.Cause, promoted.WithoutLeader);
                break;
            case ClusterEvent.Vacated vacated:
                severity = isOneOfMany ? LogLevel.Debug : Severity.Of(vacated.Cause);
                logger.Vacated(severity, vacated.Election, vacated.Term, vacated.Cause, vacated.Leader.Member);
                break;
            case ClusterEvent.HandOverBegan began:
                var handOver = began.HandOver;
                logger.HandOverRequested(
                    began.Election,
                    began.Term,
                    handOver.From,
                    handOver.Target ?? "the best candidate",
                    handOver.By.Reason ?? $"by {handOver.By.Actor}");
                break;
            case ClusterEvent.HandOverAborted aborted:
                logger.HandOverAborted(aborted.Election, aborted.Term, LogText.Of(aborted.Reason));
                break;
            case ClusterEvent.RequestChanged changed:
                requests.Log(changed);
                break;
            case ClusterEvent.RequestClosed closed:
                logger.RequestClosed(closed.Request.Election, closed.Request.Number, closed.How);
                break;
            case ClusterEvent.PolicySet set:
                logger.PolicySet(set.Election, set.By.Actor, set.Policy.Name, LogText.Of(set.By.Reason));
                break;
            case ClusterEvent.Removed removed:
                logger.ElectionRemoved(removed.Name, removed.By.Actor, removed.By.Reason);
                break;
            case ClusterEvent.FormatRaised raised:
                logger.FormatRaised(raised.Format);
                break;
            case ClusterEvent.CommandIgnored ignored:
                logger.CommandRefused(state.Index, LogText.Of(ignored.Reason));
                break;
        }
    }
}
