using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Vacancies;

/// <summary>Fills vacancies, either automatically under the election's policy or through a promotion request.</summary>
internal sealed class VacancyFilling(
    TermContext context, Timers timers, CandidateTracker candidates, VacancyEvidence evidence, PolicyVerdicts verdicts)
{
    /// <summary>With more elections than this, an even start is worth a longer wait for the first leaders.</summary>
    private const int SeveralElections = 10;

    /// <summary>Why each election is still vacant. Used in explanations.</summary>
    private readonly Dictionary<string, string> _waiting = [];

    /// <summary>The sessions that were open when this member became the coordinator.</summary>
    private readonly HashSet<SessionId> _inheritedSessions = [.. context.OpenSessions.Select(session => session.Id)];

    private readonly RequestRevisions _revisions = new(context, timers, candidates, evidence);

    /// <summary>Why the election is still vacant, or null if nothing blocks a promotion.</summary>
    public string? WhyVacant(string election) => _waiting.GetValueOrDefault(election);

    /// <summary>Clears the state of a removed election.</summary>
    public void Forget(string election)
    {
        _waiting.Remove(election);
        _revisions.Forget(election);
    }

    public void Fill(EntryPlan plan, ElectionState election)
    {
        _waiting.Remove(election.Name);
        if (election.Pause is { } pause)
        {
            _waiting[election.Name] = $"it is paused by {pause.By.Actor}";
            AbortHandOver(plan, election, $"{election.Name} was paused by {pause.By.Actor} before a successor was promoted");
            return;
        }

        var ranking = Ranking.Of(plan.State, election, candidates);
        var hasCandidateOrRequest = ranking.Eligible.Count > 0 || election.Request is not null;
        if (hasCandidateOrRequest && IsSettling(plan.State, election, ranking))
        {
            _waiting[election.Name] = "waiting for better candidates to connect";
            return;
        }

        if (FindLateTarget(plan.State, election, ranking) is { } late)
        {
            _waiting[election.Name] = $"waiting for {late}, the target of the handover, to respond";
            return;
        }

        election = DropLostHandOver(plan, election, ranking);
        switch (Decide(plan.State, election, ranking))
        {
            case PromotionDecision.Promote promote:
                Promote(plan, election, promote);
                break;
            case PromotionDecision.RequestApproval proposal:
                // The policy may have changed since the release was requested, and a handover does not wait for approvals.
                election = AbortHandOver(plan, election, $"its successor needs approval: {proposal.Why}");
                RequestApproval(plan, election, ranking, proposal);
                break;
            case PromotionDecision.Wait wait:
                _waiting[election.Name] = wait.Reason;
                if (wait.IsFinal && election.Request is { } unwanted)
                {
                    plan.Add(new Command.CloseRequest(election.Name, unwanted.Number, wait.Reason));
                    return;
                }

                Review(plan, election, ranking, null, wait.Reason);
                break;
        }
    }

    private void Promote(EntryPlan plan, ElectionState election, PromotionDecision.Promote promote)
    {
        if (plan.Add(new Command.Promote(election.Name, election.Term, promote.Session, promote.AllowedBy)))
        {
            candidates.AddLeadership(promote.Session.Member, plan.State.FindPartition(election.Name));
        }
    }

    /// <summary>
    /// Whether to wait for better candidates: a new election waits for members to register, a new coordinator for them to reconnect.
    /// </summary>
    private bool IsSettling(ClusterState state, ElectionState election, Ranking ranking)
    {
        var isPartition = state.FindPartition(election.Name) is not null;

        // A new election of a group gets a leader at once, unless the registration that created it started a wait.
        var isInGroup = NameSyntax.GroupOf(election.Name) is not null;
        if (isInGroup && election.Term == 0 && timers.IsRunning(TimerKey.FirstLeader(election)) && !AreAllVoters(ranking))
        {
            return true;
        }

        if (election.Term > 0 || isInGroup)
        {
            return candidates.AwaitsReconnections(state, election) || ((isPartition || isInGroup) && IsRestarting(election, ranking));
        }

        // The first member to register would otherwise get all partitions, or all elections that are not balanced automatically later.
        var isSpread = isPartition || (election.Policy.Name != PromotionPolicy.AutomaticName && state.Elections.Count > SeveralElections);
        var hasExpectedCandidates = isSpread ? AreAllVoters(ranking) : ranking.Eligible.Count >= context.Voters.Count;
        if (hasExpectedCandidates)
        {
            return false;
        }

        timers.Start(TimerKey.FirstLeader(election), isSpread ? context.Settings.FirstPartitionWait : context.Settings.FirstLeaderWait);
        return !timers.HasElapsed(TimerKey.FirstLeader(election));
    }

    /// <summary>
    /// Whether the whole cluster has just restarted, and more candidates may follow. If a candidate's session outlived the previous
    /// coordinator, this is a failover, which must not wait.
    /// </summary>
    private bool IsRestarting(ElectionState election, Ranking ranking)
    {
        var until = context.Since + context.Settings.FirstPartitionWait;
        if (context.Now >= until
            || election.HandOver is not null
            || AreAllVoters(ranking)
            || ranking.Eligible.Any(candidate => _inheritedSessions.Contains(candidate.Session)))
        {
            return false;
        }

        context.Wake(until);
        return true;
    }

    /// <summary>Whether the eligible candidates are exactly the voters. The number of non-voting members to expect is unknown.</summary>
    private bool AreAllVoters(Ranking ranking) =>
        ranking.Eligible.Count == context.Voters.Count
        && ranking.Eligible.All(candidate => context.Voters.Contains(candidate.Session.Member));

    /// <summary>
    /// Returns the target of a handover if it is only late, because aborting would discard the approval. The wait ends when the target's
    /// lease expires or the handover times out.
    /// </summary>
    private static string? FindLateTarget(ClusterState state, ElectionState election, Ranking ranking)
    {
        if (election is not { HandOver.Target: { } target, Policy.Name: not PromotionPolicy.AutomaticName })
        {
            return null;
        }

        // The ranking reports lateness first, which would hide that the target is also drained or unhealthy.
        var isLate = Ineligibility.IsLate(ranking.FindExclusion(target)?.Why.Reason);
        return isLate && Eligibility.Check(state, election, target) is null ? target : null;
    }

    /// <summary>
    /// Unless the policy is automatic, aborts a handover whose target is no longer eligible, because no other member was approved.
    /// </summary>
    private static ElectionState DropLostHandOver(EntryPlan plan, ElectionState election, Ranking ranking)
    {
        if (election is not { HandOver: { Target: { } target, Force: false }, Policy.Name: not PromotionPolicy.AutomaticName }
            || ranking.FindExclusion(target) is not { } exclusion)
        {
            return election;
        }

        return AbortHandOver(plan, election, $"{target} can no longer be promoted: {exclusion.Reason}");
    }

    /// <summary>
    /// Aborts a handover that cannot promote now, which completes the operator's command. The vacancy is then filled as usual.
    /// </summary>
    private static ElectionState AbortHandOver(EntryPlan plan, ElectionState election, string reason)
    {
        if (election.HandOver is not null)
        {
            plan.Add(new Command.AbortHandOver(election.Name, election.Term, reason));
        }

        return plan.State.Elections[election.Name];
    }

    private PromotionDecision Decide(ClusterState state, ElectionState election, Ranking ranking)
    {
        if (election.HandOver is { Force: true, Target: { } forced } && ranking.FindExclusion(forced) is { CanForce: true })
        {
            return new PromotionDecision.Promote(state.SessionOf(forced)!.Id);
        }

        var decision = PromotionRules.Decide(state, election, ranking);
        return decision is PromotionDecision.EvaluatePolicy ? EvaluatePolicy(state, election, ranking) : decision;
    }

    private PromotionDecision EvaluatePolicy(ClusterState state, ElectionState election, Ranking ranking)
    {
        evidence.RequestProbes(election);
        if (!evidence.IsProbeComplete(election))
        {
            return WhileUndecided(election, ranking, "the voters are probing the previous leader");
        }

        // Neither brief lateness nor starvation invokes the policy again, because a new verdict could void the approvals of a request.
        if (AwaitsLateCandidate(state, election, ranking))
        {
            return WhileUndecided(election, ranking, "the proposed candidate is late");
        }

        var ordered = PromotionRules.InOrder(election, ranking);
        return verdicts.GetOrRequest(state, election) switch
        {
            null => WhileUndecided(election, ranking, $"the policy '{election.Policy.Name}' is deciding"),
            { Kind: PromotionVerdictKind.Wait } verdict => new PromotionDecision.Wait(verdict.Reason ?? "its policy waits", IsFinal: true),
            { Kind: PromotionVerdictKind.RequireApproval } verdict => PromotionRules.Propose(state, election, ordered, verdict.Reason),
            { Member: var choice } => PromoteChoice(state, election, ranking, choice),
        };
    }

    /// <summary>Whether a candidate is briefly late, and the open request can keep its proposal meanwhile.</summary>
    private bool AwaitsLateCandidate(ClusterState state, ElectionState election, Ranking ranking) =>
        election.Request is { Candidate: { } proposed } request
        && _revisions.FindBrieflyLate(state, request, ranking) is { Count: > 0 } late
        && (late.Contains(proposed) || ranking.Eligible.Any(candidate => candidate.Session == proposed));

    /// <summary>Promotes a custom policy's choice. An ineligible choice needs approval.</summary>
    private static PromotionDecision PromoteChoice(ClusterState state, ElectionState election, Ranking ranking, string? choice)
    {
        var ordered = PromotionRules.InOrder(election, ranking);
        if (ordered.FirstOrDefault(candidate => candidate.Session.Member == choice) is { } chosen)
        {
            return new PromotionDecision.Promote(chosen.Session, election.PolicyRevision);
        }

        var why = $"its policy chose {choice}, which cannot be promoted: {ranking.FindExclusion(choice!)?.Reason}";
        return PromotionRules.Propose(state, election, ordered, why);
    }

    /// <summary>Keeps an open request unchanged while the policy's verdict is pending, as long as its candidate is eligible.</summary>
    private static PromotionDecision WhileUndecided(ElectionState election, Ranking ranking, string reason) =>
        election.Request is { Candidate: { } proposed } request && ranking.Eligible.Any(candidate => candidate.Session == proposed)
            ? new PromotionDecision.RequestApproval(proposed, request.Why)
            : new PromotionDecision.Wait(reason);

    private void RequestApproval(EntryPlan plan, ElectionState election, Ranking ranking, PromotionDecision.RequestApproval proposal)
    {
        if (election.Request is not null)
        {
            Review(plan, election, ranking, proposal.Session, proposal.Why);
            return;
        }

        evidence.RequestProbes(election);
        if (evidence.IsProbeComplete(election))
        {
            var found = evidence.Collect(plan.State, election, ranking);
            plan.Add(new Command.OpenRequest(election.Name, election.Term, election.PolicyRevision, proposal.Session, proposal.Why, found));
            candidates.MoveProposal(null, proposal.Session, plan.State.FindPartition(election.Name));
        }
    }

    /// <summary>Times out an open request, or revises it if its basis has changed.</summary>
    private void Review(EntryPlan plan, ElectionState election, Ranking ranking, SessionId? candidate, string why)
    {
        // Start timers only for committed state, because a planned change may never be committed.
        if (election.Request is not { } request
            || context.State.Elections.GetValueOrDefault(election.Name) is not { } committed
            || committed.Request?.Number != request.Number)
        {
            return;
        }

        var given = ApprovalChoice.Offered(request) is { } offered ? ApprovalRules.ApprovalsOf(request, offered) : 0;
        var missing = CountText.Of(request.ApprovalsNeeded - given, "more approval");
        _waiting[election.Name] = $"request {request.Number} is waiting for {missing}: {request.Why}";
        if (election.Policy.RequestTimeoutMs is { } timeout && request is { IsEscalated: false, IsTimedOut: false }
            && committed.PolicyRevision == election.PolicyRevision
            && !(election.Policy.OnRequestTimeout == RequestTimeoutAction.Withdraw && GroupRules.MustKeepRequest(election)))
        {
            timers.Start(TimerKey.Request(election, request), TimeSpan.FromMilliseconds(timeout));
            if (timers.HasElapsed(TimerKey.Request(election, request)))
            {
                plan.Add(new Command.TimeOutRequest(election.Name, request.Number, election.PolicyRevision));
                return;
            }
        }

        evidence.RequestProbes(election);
        if (!evidence.IsProbeComplete(election) || committed.Request.Revision != request.Revision)
        {
            return;
        }

        if (request.IsEscalated && election.Policy.OnRequestTimeout == RequestTimeoutAction.Promote && candidate is { } appeared)
        {
            Reopen(plan, election, ranking, appeared, why);
            return;
        }

        _revisions.ReviseIfChanged(plan, election, ranking, candidate, why);
    }

    /// <summary>
    /// Replaces a request that had no candidate to promote at its timeout. A request times out only once, and the operators must have the
    /// whole timeout to object to the new candidate.
    /// </summary>
    private void Reopen(EntryPlan plan, ElectionState election, Ranking ranking, SessionId candidate, string why)
    {
        const string Reason = "a candidate appeared after the timeout, so a new request was opened";
        var request = election.Request!;
        var found = VoidedApprovals.AddTo(evidence.Collect(plan.State, election, ranking), request, Reason);
        plan.Add(new Command.CloseRequest(election.Name, request.Number, Reason));
        plan.Add(new Command.OpenRequest(election.Name, election.Term, election.PolicyRevision, candidate, why, found));
        candidates.MoveProposal(request.Candidate, candidate, plan.State.FindPartition(election.Name));
    }
}
