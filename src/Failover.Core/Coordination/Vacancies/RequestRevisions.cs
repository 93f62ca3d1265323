using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Vacancies;

/// <summary>Measures the durations that <see cref="ApprovalBasis"/> needs, and plans the revisions that it requires.</summary>
internal sealed class RequestRevisions(TermContext context, Timers timers, CandidateTracker candidates, VacancyEvidence evidence)
{
    /// <summary>For how many leases a candidate may be late, or behind another one's position, before its request is revised.</summary>
    private const int ToleratedLeases = 2;

    /// <summary>By election, if its proposed candidate did not have the best position at the last review.</summary>
    private readonly Dictionary<string, PositionLag> _lags = [];

    /// <summary>Clears the state of a removed election.</summary>
    public void Forget(string election) => _lags.Remove(election);

    /// <summary>Returns the request's candidates whose lateness is still tolerated, and schedules a visit for when that ends.</summary>
    public List<SessionId> FindBrieflyLate(ClusterState state, PromotionRequest request, Ranking ranking)
    {
        List<SessionId> late = [];
        foreach (var exclusion in ranking.Excluded.Where(exclusion => Ineligibility.IsLate(exclusion.Why.Reason)))
        {
            var session = state.SessionOf(exclusion.Member)!;
            var until = candidates.LateSince(exclusion.Member) + ToleranceOf(session);
            if (context.Now < until && ShownCandidates.Find(request.Evidence, session.Id) is not null)
            {
                late.Add(session.Id);
                context.Wake(until);
            }
        }

        return late;
    }

    /// <summary>Revises the election's request to the given candidate and reason, but only after a material change.</summary>
    public void ReviseIfChanged(EntryPlan plan, ElectionState election, Ranking ranking, SessionId? candidate, string why)
    {
        var request = election.Request!;
        var found = evidence.Collect(plan.State, election, ranking);
        var basis = new ApprovalBasis(candidate, WhyForProposed(plan.State, election, candidate, why), found, election.Policy.Approvals)
        {
            BrieflyLate = FindBrieflyLate(plan.State, request, ranking),
            IsProposalBehind = IsProposalBehind(plan.State, request, found),
            IsFirstProbe = evidence.IsFirstProbe(election),
        };
        var cause = basis.CompareWith(request);
        if (cause == RevisionCause.None)
        {
            return;
        }

        timers.Start(TimerKey.RequestRevision(election, request), context.Settings.RevisionTime);
        if (timers.HasElapsed(TimerKey.RequestRevision(election, request)))
        {
            found = VoidedApprovals.AddTo(found, request, VoidedApprovals.Describe(cause, request, basis));
            plan.Add(new Command.ReviseRequest(election.Name, request.Number, request.Revision, candidate, why, found));
            candidates.MoveProposal(request.Candidate, candidate, plan.State.FindPartition(election.Name));
        }
    }

    /// <summary>The given reason is about the best candidate, and may name it, but the request can keep another one.</summary>
    private static string WhyForProposed(ClusterState state, ElectionState election, SessionId? best, string why)
    {
        var request = election.Request!;
        if (request.Candidate is not { } proposed || proposed == best || state.Find(proposed) is not { } session)
        {
            return why;
        }

        if (BuiltInPolicies.Contains(election.Policy))
        {
            return ApprovalRules.WhyNotApproved(election, session) ?? request.Why;
        }

        return best is null ? request.Why : why;
    }

    private bool IsProposalBehind(ClusterState state, PromotionRequest request, Evidence found)
    {
        if (ShownCandidates.Find(found, request.Candidate) is not { Session: { } session } proposed
            || FindBestPositionAhead(found, proposed) is not { } best)
        {
            _lags.Remove(request.Election);
            return false;
        }

        if (!_lags.TryGetValue(request.Election, out var lag) || !lag.IsAbout(request))
        {
            _lags[request.Election] = lag = new PositionLag(request.Number, session);
        }

        var deadline = lag.Record(proposed.Position, best, context.Now, ToleranceOf(state.Find(session)!));
        if (context.Now >= deadline)
        {
            return true;
        }

        context.Wake(deadline);
        return false;
    }

    /// <summary>Includes higher priorities, because a leader that failed or resigned can win only by its position.</summary>
    private static long? FindBestPositionAhead(Evidence found, CandidateReport proposed) => found.Candidates
        .Where(other => other is { Rank: not null, Excluded: null })
        .Where(other => other.Priority >= proposed.Priority && other.Position > proposed.Position)
        .Max(other => (long?)other.Position);

    private TimeSpan ToleranceOf(SessionState session) => ToleratedLeases * (session.Lease?.Lease ?? context.Settings.Timing.Lease);
}
