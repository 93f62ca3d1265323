using Failover.Serialization;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>
/// Rules for the lifecycle of a promotion request, except operators' decisions. Each returns why it had no effect, or null.
/// </summary>
internal static class RequestRules
{
    public static string? Open(Transition transition, Command.OpenRequest command)
    {
        if (transition.Election(command.Election) is not { IsVacant: true, Request: null, Pause: null } election
            || election.Term != command.ExpectedTerm)
        {
            return $"{command.Election} is not vacant after term {command.ExpectedTerm}, is paused, or has an open request";
        }

        if (election.PolicyRevision != command.PolicyRevision)
        {
            return $"the policy of {command.Election} has changed";
        }

        if (IsPassedOver(election, command.Candidate))
        {
            return $"{command.Candidate} was passed over meanwhile in {command.Election}";
        }

        var request = new PromotionRequest
        {
            Number = transition.NextRequest(),
            Revision = 1,
            Election = election.Name,
            Term = election.Term,
            Why = command.Why,
            Candidate = command.Candidate,
            Evidence = command.Evidence,
            EvidenceDigest = EvidenceDigest.Of(command.Evidence),
            ApprovalsNeeded = election.Policy.Approvals,
            OpenedAt = transition.At,
            RevisedAt = transition.At,
        };
        Change(transition, election, request, RequestStep.Opened, command.Why);
        return null;
    }

    public static string? Revise(Transition transition, Command.ReviseRequest command)
    {
        if (Find(transition, command.Election, command.Request) is not ({ } election, { } request) || request.Revision != command.Revision)
        {
            return $"request {command.Request} of {command.Election} is not open in revision {command.Revision}";
        }

        if (command.Candidate is { } candidate && IsPassedOver(election, candidate))
        {
            return $"{candidate} was passed over meanwhile in {command.Election}";
        }

        var revised = request with
        {
            Revision = request.Revision + 1,
            Why = command.Why,
            Candidate = command.Candidate,
            Evidence = command.Evidence,
            EvidenceDigest = EvidenceDigest.Of(command.Evidence),
            ApprovalsNeeded = election.Policy.Approvals,
            Approvals = [],
            RevisedAt = transition.At,
            IsTimedOut = false,
        };
        Change(transition, election, revised, RequestStep.Revised, command.Why);
        return null;
    }

    public static string? Withdraw(Transition transition, Command.CloseRequest command)
    {
        if (Find(transition, command.Election, command.Request) is not ({ } election, { } request))
        {
            return $"request {command.Request} of {command.Election} is not open";
        }

        Close(transition, election, request, "request-withdrawn", command.Reason);
        return null;
    }

    public static string? TimeOut(Transition transition, Command.TimeOutRequest command)
    {
        if (Find(transition, command.Election, command.Request) is not ({ } election, { } request)
            || request.IsEscalated
            || request.IsTimedOut)
        {
            return $"request {command.Request} of {command.Election} is not open, or its time was over before";
        }

        if (election.PolicyRevision != command.PolicyRevision)
        {
            return $"the policy of {command.Election} has changed";
        }

        const string Why = "nobody decided in time";
        switch (election.Policy.OnRequestTimeout)
        {
            case RequestTimeoutAction.Withdraw:
                PassOver(transition, election, request, "request-withdrawn", Why, null);
                break;
            case RequestTimeoutAction.Promote when request.Candidate is not null:
                Change(transition, election, request with { IsTimedOut = true }, RequestStep.TimedOut, Why);
                break;
            default:
                Change(transition, election, request with { IsEscalated = true }, RequestStep.Escalated, Why);
                break;
        }

        return null;
    }

    /// <summary>
    /// Closes a request and stops proposing its candidates during this vacancy: the proposed one after a rejection, or all ranked ones
    /// after a timeout.
    /// </summary>
    public static void PassOver(
        Transition transition,
        ElectionState election,
        PromotionRequest request,
        string verb,
        string reason,
        OperatorNote? by)
    {
        var sessions = SessionsToPassOver(request, isRejectedByOperator: by is not null);
        var recordedReason = by is null ? reason : $"rejected by {by.Actor}: {by.Reason}";
        var passed = election.PassedOver.AddRange(sessions
            .Where(session => election.PassedOver.All(known => known.Session != session))
            .Select(session => new PassedOver(session, recordedReason)));
        Close(transition, election with { PassedOver = passed }, request, verb, reason, by);
    }

    /// <summary>An operator rejects only the proposed candidate. Otherwise, all the ranked candidates are passed over.</summary>
    private static IEnumerable<SessionId> SessionsToPassOver(PromotionRequest request, bool isRejectedByOperator)
    {
        if (isRejectedByOperator)
        {
            return request.Candidate is { } proposed ? [proposed] : [];
        }

        return request.Evidence.Candidates
            .Where(candidate => candidate is { Rank: not null, Session: not null })
            .Select(candidate => candidate.Session!.Value);
    }

    private static bool IsPassedOver(ElectionState election, SessionId session) => election.PassedOver
        .Any(passed => passed.Session == session);

    public static (ElectionState Election, PromotionRequest Request)? Find(Transition transition, string name, long number) =>
        transition.Election(name) is { Request: { } request } election && request.Number == number ? (election, request) : null;

    public static void Change(
        Transition transition,
        ElectionState election,
        PromotionRequest request,
        RequestStep step,
        string? reason,
        OperatorNote? by = null)
    {
        transition.Set(election with { Request = request });
        transition.Emit(new ClusterEvent.RequestChanged(request, step));
        Audit(transition, election, request, VerbOf(step), reason, by);
    }

    /// <summary>The name of a step in the audit trail and in log messages.</summary>
    public static string VerbOf(RequestStep step) => step switch
    {
        RequestStep.Opened => "request-opened",
        RequestStep.Revised => "request-revised",
        RequestStep.Approved => AuditVerbs.RequestApproved,
        RequestStep.TimedOut => "request-timed-out",
        RequestStep.Escalated => "request-escalated",
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    private static void Close(
        Transition transition,
        ElectionState election,
        PromotionRequest request,
        string how,
        string? reason,
        OperatorNote? by = null)
    {
        transition.Set(election with { Request = null });
        transition.Emit(new ClusterEvent.RequestClosed(request, how));
        Audit(transition, election, request, how, reason, by);
    }

    private static void Audit(
        Transition transition,
        ElectionState election,
        PromotionRequest request,
        string verb,
        string? reason,
        OperatorNote? by) =>
        transition.Audit(
            verb,
            election.Name,
            request.Candidate?.ToString(),
            request.Term,
            election.Cause,
            by,
            reason,
            about: request,
            from: election.Last?.Leader.ToString());
}
