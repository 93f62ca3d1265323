using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>Rules that begin and end leaderships. Each returns why it had no effect, or null.</summary>
internal static class ElectionRules
{
    public static string? Vacate(Transition transition, Command.Vacate command)
    {
        if (transition.Election(command.Election) is not { Leader: { } leader } election || election.Term != command.Term)
        {
            return $"nobody leads {command.Election} in term {command.Term}";
        }

        if (command.QuarantineMs > 0)
        {
            election = Quarantine(election, leader.Member, command.Cause, command.QuarantineMs, command.Reason);
        }

        transition.Set(EndLeadership(transition, election, command.Cause, command.Reason));
        return null;
    }

    /// <summary>Records the end of a leadership, and returns the vacant election, which the caller must store.</summary>
    public static ElectionState EndLeadership(Transition transition, ElectionState election, VacancyCause cause, string? reason)
    {
        var leader = election.Leader!.Value;
        var resignation = election.HandOver is { IsResignation: true } requested ? requested : null;
        if (resignation is not null)
        {
            // This applies even if the leader crashed before it could release, because the resignation was requested.
            cause = VacancyCause.Operator;
            election = Quarantine(election, leader.Member, cause, resignation.QuarantineMs) with { HandOver = null };
        }

        transition.Emit(new ClusterEvent.Vacated(election.Name, election.Term, leader, cause, transition.At, reason));
        transition.Audit(AuditVerbs.Vacated, election.Name, leader.ToString(), election.Term, cause, resignation?.By, reason);
        if (resignation is not null)
        {
            transition.Complete(
                resignation.By,
                OperatorOutcome.Done,
                $"{leader.Member} no longer leads {election.Name}; its term {election.Term} is over",
                election.Name,
                election.Term);
        }

        return election with { Leader = null, Cause = cause, Reason = reason, Since = transition.At };
    }

    /// <summary>Rule 9: starts the next term for an eligible session that has the approvals that the policy requires.</summary>
    public static string? Promote(Transition transition, Command.Promote command)
    {
        if (transition.Election(command.Election) is not { IsVacant: true } election || election.Term != command.ExpectedTerm)
        {
            return $"{command.Election} is not vacant after term {command.ExpectedTerm}";
        }

        var force = election.HandOver is { Force: true } handOver && handOver.Target == command.Leader.Member;
        if (FindObstacle(transition, election, command.Leader, force) is { } refusal)
        {
            return refusal;
        }

        var session = transition.State.Find(command.Leader)!;
        if (ApprovalRules.WhyNotApproved(election, session, command.AllowedBy) is { } unapproved)
        {
            return unapproved;
        }

        Begin(transition, election, session, election.HandOver?.By, force);
        return null;
    }

    /// <summary>Starts the next term. The caller must have checked eligibility and approval.</summary>
    public static void Begin(Transition transition, ElectionState election, SessionState session, OperatorNote? by, bool force)
    {
        var term = transition.State.TermAfter(election.Term);
        var vacancy = transition.At - election.Since;
        var record = new TermRecord(term, session.Id, election.Cause, transition.At)
        {
            Labels = session.Labels,
            VacantMs = vacancy.TotalMilliseconds,
            DetectionMs = election.DetectionMs,
        };
        var kept = election.History.Length < ElectionState.HistoryLength ? election.History : election.History.RemoveAt(0);
        var counts = election.Policy is { Name: PromotionPolicy.WithinLimitsName, MostPromotions: not null }
            && by is not { IsOperator: true }
            && !ApprovalRules.IsAutomaticHandover(election);
        transition.Set(election with
        {
            Leader = session.Id,
            Reason = null,
            Term = term,
            Since = transition.At,
            DetectionMs = null,
            History = kept.Add(record),
            HandOver = null,
            Request = null,
            PassedOver = [],
            RecentTerms = counts && election.Term > 0 ? election.RecentTerms.Add(term) : election.RecentTerms,
            IsForced = force,
            ChosenBy = ChooserOf(election, by),
        });
        transition.Emit(new ClusterEvent.Promoted(election.Name, term, session.Id, election.Cause, transition.At, vacancy)
        {
            DetectionMs = election.DetectionMs,
        });
        transition.Audit(
            AuditVerbs.Promoted,
            election.Name,
            session.Id.ToString(),
            term,
            election.Cause,
            by,
            from: election.Last?.Leader.ToString(),
            about: election.Request,
            detail: force ? "by force" : null,
            vacantMs: vacancy.TotalMilliseconds);
        if (election.Request is { } request)
        {
            transition.Emit(new ClusterEvent.RequestClosed(request, HowClosed(request, session.Id, by)));
        }

        if (election.HandOver is { } handOver)
        {
            CompleteHandOver(transition, handOver, election.Name, term, session.Id.Member);
        }
    }

    public static string? ForgetPromotion(Transition transition, Command.ForgetPromotion command)
    {
        if (transition.Election(command.Election) is not { } election || !election.RecentTerms.Contains(command.Term))
        {
            return $"term {command.Term} of {command.Election} does not count any more";
        }

        transition.Set(election with { RecentTerms = election.RecentTerms.Remove(command.Term) });
        return null;
    }

    public static string? LiftQuarantine(Transition transition, Command.LiftQuarantine command)
    {
        if (transition.Election(command.Election) is not { } election
            || election.Quarantined.GetValueOrDefault(command.Member)?.Term != command.Term)
        {
            return $"{command.Member} is not quarantined in {command.Election} since term {command.Term}";
        }

        transition.Set(election with { Quarantined = election.Quarantined.Remove(command.Member) });
        return null;
    }

    /// <summary>Returns why the replicated state makes a session ineligible, or null. Force overrides the discretionary reasons.</summary>
    /// <remarks>
    /// These texts are recorded and must not change: members of every version must produce the same text from the same log.
    /// </remarks>
    public static string? FindObstacle(Transition transition, ElectionState election, SessionId session, bool force)
    {
        var name = session.Member;
        return Eligibility.Check(transition.State, election, name) switch
        {
            _ when transition.State.Find(session) is null => $"session {session} is not open",
            { Reason: IneligibilityReason.Deposed } => $"session {session} is deposed",
            _ when election.Pause is { } pause => $"{election.Name} is paused by {pause.By.Actor}",
            null => null,
            { CanForce: true } when force => null,
            { Reason: IneligibilityReason.Unfit } => $"{name} is unfit",
            { Reason: IneligibilityReason.Drained } => $"{name} is drained",
            { Reason: IneligibilityReason.Quarantined } => $"{name} is quarantined in {election.Name}",
            _ => $"{name} is no candidate of {election.Name}",
        };
    }

    /// <summary>Returns the operator who chose the new leader, or null. A routine handover keeps the previous choice.</summary>
    private static string? ChooserOf(ElectionState election, OperatorNote? by)
    {
        if (election.HandOver is { IsRoutine: true })
        {
            return election.ChosenBy;
        }

        return by is { IsOperator: true } ? by.Actor : null;
    }

    private static string HowClosed(PromotionRequest request, SessionId leader, OperatorNote? by)
    {
        if (by is not null)
        {
            return request.Approvals.Any(approval => approval.By.Key == by.Key) ? "approved" : "promoted by an operator";
        }

        return request.IsTimedOut && request.Candidate == leader ? "timed out" : "promoted by its policy";
    }

    private static ElectionState Quarantine(
        ElectionState election, string member, VacancyCause cause, int milliseconds, string? reason = null) => milliseconds > 0
        ? election with
        {
            Quarantined = election.Quarantined.SetItem(
                member, new Quarantine(member, cause, milliseconds) { Term = election.Term, Reason = reason }),
        }
        : election;

    private static void CompleteHandOver(Transition transition, HandOver handOver, string election, long term, string promoted)
    {
        var asRequested = promoted == (handOver.Target ?? promoted) && promoted != handOver.From;
        var message = asRequested
            ? $"{promoted} leads {election} in term {term}"
            : $"{handOver.Target ?? "another member"} could not be promoted any more; {promoted} leads {election} in term {term}";
        transition.Complete(handOver.By, asRequested ? OperatorOutcome.Done : OperatorOutcome.Conflict, message, election, term);
    }
}
