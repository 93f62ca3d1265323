using Failover.Diagnostics;
using Failover.Elections;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Logs and counts the events of applied entries. Cluster-wide events are logged once, by the coordinator, except for those of the
/// <see cref="LeaderChangeReporter"/>.
/// </summary>
internal sealed class ClusterEventReporter(
    DriverContext context, Func<string, bool> isOwn, FailoverMetrics metrics, ILogger logger, ILogger leaderLogger)
{
    private const string NoReason = "no reason given";

    private readonly LeaderChangeReporter _leaders = new(context, isOwn, logger, leaderLogger);
    private readonly PolicyReporter _policies = new(context.Settings.Session, context.Settings.FindVoters, logger);
    private readonly RequestReporter _requests = new(context, logger);
    private bool _hasChanges;

    /// <summary>Reports an applied entry. Only a new one counts in the metrics; a replayed one does not.</summary>
    public void Report(ClusterState state, IReadOnlyList<ClusterEvent> events, bool isNew, bool isCoordinator)
    {
        _hasChanges |= _leaders.Report(state, events, isNew, isCoordinator);
        foreach (var difference in _policies.CompareRegistered(state))
        {
            Add(difference);
        }

        foreach (var change in events)
        {
            if (isNew || change is ClusterEvent.SessionOpened or ClusterEvent.SessionClosed)
            {
                Count(state, change);
            }

            if (change is ClusterEvent.PolicySet { Election: var changed })
            {
                Add(_policies.CompareChanged(state, changed));
            }

            if (isCoordinator)
            {
                Log(state, change, events);
                Add(Describe(state, change));
            }
        }
    }

    /// <summary>Logs the reported changes, or waits for more. Called after the application is notified, so as not to delay it.</summary>
    public void Complete(ClusterState state)
    {
        _requests.Complete();
        if (_hasChanges)
        {
            _hasChanges = false;
            context.Changes.Schedule(isOnlyElection: state.Elections.Count <= 1);
        }
    }

    private void Add(ElectionChange? change)
    {
        if (change is not null)
        {
            _hasChanges = true;
            context.Changes.Add(change);
        }
    }

    /// <summary>Adds a unique event, so that a member is not reported as down before its promotion is logged.</summary>
    private void AddInOrder(string key, LogLevel severity, Action<LogLevel> log) => Add(new(key, key, severity, log, (_, _) => { }));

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

    /// <summary>Logs the events that need no summary.</summary>
    private void Log(ClusterState state, ClusterEvent change, IReadOnlyList<ClusterEvent> events)
    {
        switch (change)
        {
            case ClusterEvent.SessionOpened { Session.Id: var id }:
                var opening = id.Member == context.Self ? LogLevel.Debug : LogLevel.Information;
                AddInOrder($"{id} opened", opening, level => logger.SessionOpened(level, id.Member, id.Incarnation));
                break;
            case ClusterEvent.SessionClosed { Session.Id: var id } closed:
                // The loss of a leader is logged as a failover or a vacancy.
                var isCovered = id.Member == context.Self || events.OfType<ClusterEvent.Vacated>().Any(vacated => vacated.Leader == id);
                var (closing, why) = (isCovered ? LogLevel.Debug : Severity.Of(closed.Cause), LogText.Of(closed.Reason));
                AddInOrder($"{id} closed", closing, level => logger.SessionClosed(level, id.Member, id.Incarnation, why));
                break;
            case ClusterEvent.Promoted promoted:
                Trace(promoted);
                break;
            case ClusterEvent.HandOverBegan { HandOver: var handOver } began when logger.IsEnabled(LogLevel.Debug):
                var reason = LogText.Of(handOver.By.Reason) ?? $"by {handOver.By.Actor}";
                logger.HandOverRequested(began.Election, began.Term, handOver.From, handOver.Target ?? "the best candidate", reason);
                break;
            case ClusterEvent.FormatRaised raised:
                logger.FormatRaised(raised.Format);
                break;
            case ClusterEvent.CommandIgnored ignored:
                logger.CommandRefused(state.Index, LogText.Of(ignored.Reason));
                break;
        }
    }

    /// <summary>Describes the events that can affect many elections at once.</summary>
    private ElectionChange? Describe(ClusterState state, ClusterEvent change) => change switch
    {
        ClusterEvent.RequestChanged changed => _requests.Describe(state, changed),
        ClusterEvent.RequestClosed closed => _requests.Describe(state, closed),
        ClusterEvent.HandOverAborted aborted => logger.Summarized(
            "A handover was abandoned in",
            aborted.Election,
            LogLevel.Warning,
            level => logger.HandOverAborted(level, aborted.Election, aborted.Term, LogText.Of(aborted.Reason))),
        ClusterEvent.PolicySet set => logger.Summarized(
            $"{set.By.Actor} set the policy to {set.Policy.Name} in",
            set.Election,
            LogLevel.Information,
            level => logger.PolicySet(level, set.Election, set.By.Actor, set.Policy.Name, LogText.Of(set.By.Reason) ?? NoReason)),
        ClusterEvent.Removed removed => logger.Summarized(
            $"{removed.By.Actor} removed",
            removed.Name,
            LogLevel.Information,
            level => logger.ElectionRemoved(level, removed.Name, removed.By.Actor, removed.By.Reason ?? NoReason)),
        _ => null,
    };
}
