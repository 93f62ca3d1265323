using Failover.Coordination.Leaderships;
using Failover.Coordination.Members;
using Failover.Coordination.Vacancies;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Operators;

/// <summary>Builds a human-readable explanation of an election's state. Stateless.</summary>
internal sealed class ElectionExplainer(
    TermContext context,
    ElectionIndex index,
    Timers timers,
    CandidateTracker candidates,
    LeadershipReleases releases,
    VacancyFilling vacancies,
    PolicyVerdicts verdicts,
    VacancyEvidence evidence,
    KeySourceReports keySources,
    StuckServiceReports stuckServices)
{
    /// <summary>
    /// Handles a query. A member may apply an entry before the coordinator does, so the query waits for that entry to avoid a stale
    /// response. It does not wait if too many queries are queued, or if its key or election name is invalid.
    /// </summary>
    public void Query(Link link, SessionMessage.Query query)
    {
        var mayWait = link.Queries.Count < MemberLimits.Queries
            && query.Key.Length <= CommandLimits.Key
            && NameSyntax.IsValidElection(query.Election);
        if (mayWait && query.Index > context.State.Index)
        {
            link.Queries.Add(query);
        }
        else
        {
            Respond(link, query);
        }
    }

    /// <summary>Responds to the queued queries whose entries have now been applied.</summary>
    public void RespondToWaiting(Link link)
    {
        foreach (var query in link.Queries.Where(query => query.Index <= context.State.Index).ToArray())
        {
            link.Queries.Remove(query);
            Respond(link, query);
        }
    }

    private void Respond(Link link, SessionMessage.Query query)
    {
        SessionId[] starved = [.. context.OpenSessions.Select(session => session.Id).Where(candidates.IsStarved)];
        var response = new SessionMessage.Explained(query.Key, Explain(query.Election));
        if (starved.Length > 0)
        {
            response = response with
            {
                StarvedMembers = [.. starved.Select(id => id.Member)],
                StalledMembers = [.. starved.Where(candidates.IsStalled).Select(id => id.Member)],
            };
        }

        context.Send(link, response);
    }

    private Explanation? Explain(string name)
    {
        if (!context.State.Elections.TryGetValue(name, out var election))
        {
            return null;
        }

        candidates.SetLeaderships(context.State, index.CountLeaderships(context.State));
        var ranking = Ranking.Of(context.State, election, candidates);
        var vacancy = VacancyReport.Of(context.State, election, keySources.Summary, context.Voters);

        // The log does not show that a candidate has lost its connection.
        var rejection = ranking.Eligible.Count > 0 ? vacancy?.Rejection : null;
        var remedy = vacancy?.Rejection is null ? vacancy?.Remedy : null;
        return new Explanation
        {
            Election = name,
            Coordinator = context.Settings.Self,
            Term = election.Term,
            Summary = Summarize(election, remedy, rejection),
            Details = [.. Details(election, ranking), .. Advise(name, rejection)],
            NextStep = vacancy?.NextStep,
            GapMs = releases.GapBefore(election)?.TotalMilliseconds,
            Candidates = ranking.Report(context.State, election, candidates),
        };
    }

    private string Summarize(ElectionState election, string? remedy, RejectionAdvice? rejection)
    {
        if (election.Leader is { } leader)
        {
            if (stuckServices.Summary.FirstOrDefault(one => one.Election == election.Name && one.Term == election.Term) is { } stuck)
            {
                return $"{leader.Member} leads in term {election.Term}, but its leader service {stuck.Service} is stuck.";
            }

            var how = election.IsForced ? " by force" : "";
            return $"{leader.Member} leads in term {election.Term}: "
                + $"it was promoted{how} to fill the vacancy ({VacancyText.Of(election.Cause)}), and its session is open.";
        }

        var why = election switch
        {
            _ when VacancyReport.AwaitsKeySource(context.State, election, keySources.Summary) =>
                "no running member has joined it, and the key source of its group is failing",
            _ when rejection is not null => DescribeRejection(election, rejection),
            _ when remedy is not null => $"no candidate is eligible; {remedy}",
            { Request: { Candidate: null } request, Pause: null } =>
                $"no candidate is eligible, so request {request.Number} cannot be approved yet; {ApprovalText.CandidateStep}, then approve",
            _ => DisplayText.Of(vacancies.WhyVacant(election.Name)) ?? "a successor is being promoted",
        };
        return $"No leader after term {election.Term} ({DisplayText.Vacancy(election.Cause, election.Reason)}): {why}.";
    }

    /// <summary>Without a request, the coordinator's reason is kept, because a custom policy may be waiting for another cause.</summary>
    private string DescribeRejection(ElectionState election, RejectionAdvice rejection)
    {
        var waiting = election.Request is null ? DisplayText.Of(vacancies.WhyVacant(election.Name)) : null;
        return $"{waiting ?? rejection.Problem}; {rejection.Remedy}";
    }

    private IEnumerable<string> Advise(string election, RejectionAdvice? rejection)
    {
        if (rejection is null)
        {
            return [];
        }

        var steps = rejection.Steps(election, ranking: null);
        var set = NameSyntax.GroupOf(election) ?? context.State.BalanceScopeOf(election);
        return set.Length == 0
            ? steps
            : steps.Append($"If several elections are affected, 'failover status --name {set}' may have commands for all of them.");
    }

    private IEnumerable<string> Details(ElectionState election, Ranking ranking)
    {
        foreach (var text in StuckServiceText.Explain(stuckServices.Summary, election.Name, election.Leader?.Member))
        {
            yield return text;
        }

        var group = NameSyntax.GroupOf(election.Name);
        foreach (var problems in KeySourceText.Combine(keySources.Summary.Where(problem => problem.Group == group)))
        {
            yield return KeySourceText.Describe(problems);
        }

        if (VacancyReport.HasServiceFailedRepeatedly(election))
        {
            var then = election is { Request: { } open, Pause: null }
                ? $" Then run 'failover approve {election.Name}{ApprovalChoice.CandidateOption([open])}'."
                : "";
            yield return "The service keeps failing, so the next leader will probably fail as well. "
                + $"Fix the error that the log of {election.Last?.Leader.Member} shows as event 1202 or 1215.{then}";
        }

        if (election.Pause is null && verdicts.IsWaiting(election))
        {
            // The policy may not have returned Wait, because a repeat that fails can also keep the election waiting.
            yield return $"The election is waiting for the policy '{election.Policy.Name}', which is called repeatedly.";
        }

        var approvals = election.Policy.Approvals > 1 ? $", with {CountText.Of(election.Policy.Approvals, "approval")}" : "";
        yield return election.Policy.Name == PromotionPolicy.AutomaticName
            ? "Its policy promotes the best candidate automatically."
            : $"Its policy is {election.Policy.Name}{approvals}.";
        if (election.Policy is { AutomaticHandover: true, Name: PromotionPolicy.OperatorApprovedName })
        {
            yield return "A graceful shutdown or a drain hands over without approval.";
        }

        if (election.Policy is { Name: PromotionPolicy.WithinLimitsName, MostPromotions: { } max })
        {
            var window = ApprovalRules.Describe(TimeSpan.FromMilliseconds(election.Policy.WindowMs));
            yield return $"{election.RecentTerms.Length} of at most {max} automatic promotions were made within {window}.";
        }

        if (election.Pause is { } pause)
        {
            yield return $"It is paused by {pause.By.Actor}: {pause.By.Reason}.";
        }

        if (election.HandOver is { } handOver)
        {
            var inFavor = handOver.Target is { } target ? $", in favor of {target}" : "";
            yield return $"{handOver.By.Actor} requested that {handOver.From} release it{inFavor}.";
        }

        if (election.IsVacant && evidence.IsReplaced(election.Last?.Leader))
        {
            yield return $"{election.Last!.Leader} is gone; a new process responds at its address and will join.";
        }

        if (election.Request is { } request)
        {
            var proposed = request.Candidate is { } candidate ? candidate.Member + ApprovalText.FailureSuffix(request) : "no candidate";
            var approvers = request.Approvals.Count == 0
                ? "no operator"
                : string.Join(", ", ApprovalText.ApproversOf(request));
            yield return $"Request {request.Number}, revision {request.Revision}, proposes {proposed}; approved by {approvers}.";
            if (election.Pause is null && ApprovalChoice.IsSplit(request))
            {
                var others = ranking.Eligible.Select(other => other.Session).Except(election.PassedOver.Select(passed => passed.Session));
                var hasOtherCandidate = others.Any(other => other != request.Candidate);
                yield return ApprovalChoice.DescribeSplit(
                    request, hasOtherCandidate, VacancyReport.OverrideOf(context.State, election, context.Voters));
            }
        }

        foreach (var quarantine in election.Quarantined.Values)
        {
            var remainingMs = timers.RemainingOf(TimerKey.Quarantine(election, quarantine))?.TotalMilliseconds ?? quarantine.DurationMs;
            yield return $"The quarantine of {quarantine.Member} ends in {DisplayText.Duration(remainingMs)}.";
        }

        if (election is { IsVacant: true, Request: null, Quarantined.IsEmpty: false } && !ApprovalRules.OneOperatorDecides(election))
        {
            yield return "With several approvals, a quarantined candidate can be forced only while a request is open.";
        }

        foreach (var passed in election.PassedOver)
        {
            yield return $"{passed.Session} is not proposed: {DisplayText.Of(passed.Reason)}.";
        }

        if (election is { IsVacant: true, Candidates.IsEmpty: false } && ranking.Eligible.Count == 0)
        {
            yield return "No candidate is eligible; the candidate list gives the reasons.";
            var members = election.Candidates.Keys.Select(member => context.State.Members.GetValueOrDefault(member));
            if (members.FirstOrDefault(member => member is { Session: not null, Drained: not null }) is { Drained: { } by } drained)
            {
                var reason = by.Reason is null ? "" : $" ({by.Reason})";
                yield return $"{by.Actor} drained {drained.Name}{reason}. If it may lead again, run 'failover undrain {drained.Name}'.";
            }
        }
    }
}
