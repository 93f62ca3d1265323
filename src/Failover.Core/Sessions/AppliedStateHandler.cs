using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>Begins and ends this member's leaderships, and ends its session, as the applied state requires (rule 5).</summary>
internal sealed class AppliedStateHandler(
    SessionLifecycle lifecycle, RenewalTracker lease, CandidacyReports candidacy, ActingLeaderships leaderships, SessionShutdown shutdown)
{
    /// <summary>Handles newly applied state. The events are null if a snapshot replaced the state.</summary>
    public void Applied(ClusterState state, IReadOnlyList<ClusterEvent>? events, TimeSpan now)
    {
        var isOtherHistory = lifecycle.State.Origin is { } origin && origin != state.Origin;
        lifecycle.State = state;
        candidacy.Applied(state, isSnapshot: events is null);
        if (isOtherHistory)
        {
            // This member's leaderships belong to a cluster that no longer exists.
            lifecycle.End("the cluster was reinitialized", now);
        }
        else if (state.Find(lifecycle.Id) is { Deposed: { } reason })
        {
            lifecycle.End($"deposed: {reason}", now);
        }
        else if (events is null)
        {
            CompareWithState(now);
        }
        else
        {
            foreach (var change in events)
            {
                HandleEvent(change, now);
            }
        }

        shutdown.Continue();
    }

    /// <summary>Catches up without events, after a snapshot or the first confirmed renewal on a channel.</summary>
    public void CompareWithState(TimeSpan now)
    {
        if (lease.Until is not null
            && !lifecycle.State.IsOpen(lifecycle.Id)
            && lifecycle.State.LastIncarnationOf(lifecycle.Id.Member) >= lifecycle.Id.Incarnation)
        {
            lifecycle.End("a snapshot shows that the session was closed", now);
            return;
        }

        leaderships.CompareWith(lifecycle.State, lifecycle.Id);
        foreach (var election in lifecycle.State.Elections.Values.Where(election => election.Leader == lifecycle.Id))
        {
            Begin(election.Name, election.Term, election.Cause, now);
        }
    }

    private void HandleEvent(ClusterEvent change, TimeSpan now)
    {
        switch (change)
        {
            case ClusterEvent.SessionClosed closed when closed.Session.Id == lifecycle.Id:
                lifecycle.End($"closed: {closed.Reason}", now);
                break;
            case ClusterEvent.Promoted promoted when promoted.Leader == lifecycle.Id:
                Begin(promoted.Election, promoted.Term, promoted.Cause, now);
                break;
            case ClusterEvent.Vacated vacated when vacated.Leader == lifecycle.Id:
                leaderships.Vacated(vacated.Election, vacated.Term, $"vacated: {VacancyText.Of(vacated.Cause)}");
                break;
            case ClusterEvent.Removed removed:
                leaderships.Removed(removed.Name);
                break;
        }
    }

    private void Begin(string election, long term, VacancyCause cause, TimeSpan now)
    {
        if (lease.IsValid(now))
        {
            leaderships.Begin(lifecycle.State, election, term, cause, isStopping: shutdown.HasBegun);
        }
    }
}
