using Failover.Coordination.Members;
using Failover.Coordination.Operators;
using Failover.Elections;

namespace Failover.Coordination.Leaderships;

/// <summary>Expires quarantines, pauses, policy windows and handovers.</summary>
internal sealed class ElectionDeadlines(
    TermContext context, Timers timers, CandidateTracker candidates, OperatorRequests operators, HandOverTimeouts handOvers)
{
    /// <summary>How far the coordinators' wall clocks may differ without shortening a window, which would waive an approval.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromHours(1);

    /// <summary>
    /// Credits the promotions that a new coordinator inherits with their recorded age. Otherwise a window that is longer than the time
    /// between two deployments would never end.
    /// </summary>
    public void CreditInheritedPromotions(IEnumerable<ElectionState> elections, DateTimeOffset wallClock)
    {
        foreach (var election in elections)
        {
            foreach (var term in election.RecentTerms)
            {
                // If the term's record is gone, this finds the oldest retained one, which is younger.
                var promotedAt = election.History.FirstOrDefault(record => record.Term >= term)?.At ?? wallClock;
                var credit = wallClock - promotedAt - MaxClockSkew;
                if (credit > TimeSpan.Zero)
                {
                    timers.Start(TimerKey.CountedPromotion(election, term), TimeSpan.FromMilliseconds(election.Policy.WindowMs), credit);
                }
            }
        }
    }

    /// <summary>Starts timers only for committed state, because a planned change may never be committed.</summary>
    public void Visit(EntryPlan plan, string name)
    {
        if (context.State.Elections.TryGetValue(name, out var election))
        {
            timers.Forget(election);
            StartTimers(election);
            EndExpired(plan, election);
        }
    }

    private void StartTimers(ElectionState election)
    {
        foreach (var quarantine in election.Quarantined.Values)
        {
            timers.Start(TimerKey.Quarantine(election, quarantine), TimeSpan.FromMilliseconds(quarantine.DurationMs));
        }

        if (election.Pause is { DurationMs: { } duration } pause)
        {
            timers.Start(TimerKey.Pause(election, pause), TimeSpan.FromMilliseconds(duration));
        }

        foreach (var term in election.RecentTerms)
        {
            timers.Start(TimerKey.CountedPromotion(election, term), TimeSpan.FromMilliseconds(election.Policy.WindowMs));
        }

        if (election.HandOver is { } handOver)
        {
            // The timer is never shortened, so that a slow leader's handover does not expire at the moment of its release.
            var (key, timeout) = (TimerKey.HandOver(election, handOver), handOvers.Of(election, handOver));
            if (timeout > timers.DurationOf(key))
            {
                timers.Start(key, timeout);
            }

            if (handOver.Force)
            {
                timers.Start(TimerKey.ForcedRelease(election, handOver), context.Settings.ForceDelay);
            }
        }
    }

    private void EndExpired(EntryPlan plan, ElectionState election)
    {
        foreach (var quarantine in election.Quarantined.Values)
        {
            if (timers.HasElapsed(TimerKey.Quarantine(election, quarantine)))
            {
                plan.Add(new Command.LiftQuarantine(election.Name, quarantine.Member, quarantine.Term));
            }
        }

        if (election.Pause is { } pause && timers.HasElapsed(TimerKey.Pause(election, pause)) && Planned(plan, election).Pause == pause)
        {
            plan.Add(new Command.ClearPause(election.Name, null));
        }

        foreach (var term in election.RecentTerms)
        {
            if (timers.HasElapsed(TimerKey.CountedPromotion(election, term)))
            {
                plan.Add(new Command.ForgetPromotion(election.Name, term));
            }
        }

        if (election.HandOver is { } handOver && Planned(plan, election).HandOver == handOver)
        {
            EndHandOver(plan, election, handOver);
        }
    }

    /// <summary>The election after the commands planned so far, which may already have ended a pause or handover.</summary>
    private static ElectionState Planned(EntryPlan plan, ElectionState election) => plan.State.Elections[election.Name];

    private void EndHandOver(EntryPlan plan, ElectionState election, HandOver handOver)
    {
        if (handOver.Force && election.Leader is { } leader && plan.State.Find(leader) is { Deposed: null })
        {
            var isGone = context.Links.Of(leader) is null && !candidates.AwaitsReconnections(plan.State, election);
            if (isGone || timers.HasElapsed(TimerKey.ForcedRelease(election, handOver)))
            {
                if (DeposalScope.WhyUnauthorized(plan.State, leader, operators.Find(handOver.By.Key)) is { } unauthorized)
                {
                    plan.Add(new Command.AbortHandOver(election.Name, election.Term, unauthorized));
                    return;
                }

                // Rule 7: the leader did not release, so stop confirming its renewals.
                plan.Add(new Command.Depose(leader, election.Name, handOver.By));
            }
        }

        if (timers.HasElapsed(TimerKey.HandOver(election, handOver)))
        {
            var missing = election.IsVacant ? "its successor was not promoted" : "it was not released";
            var reason = $"{missing} within {timers.DurationOf(TimerKey.HandOver(election, handOver)).TotalSeconds:F0} s";
            plan.Add(new Command.AbortHandOver(election.Name, election.Term, reason));
        }
    }
}
