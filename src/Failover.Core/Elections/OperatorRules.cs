using Failover.Shared;

namespace Failover.Elections;

/// <summary>
/// Rules for operator commands. Each returns why it had no effect, or null. A retry with the same key does not take effect again.
/// </summary>
internal static class OperatorRules
{
    public static string? BeginHandOver(Transition transition, Command.BeginHandOver command)
    {
        if (transition.Election(command.Election)?.HandOver is { } other && other.By.Key == command.By.Key)
        {
            // A duplicate, proposed because the outcome of the first proposal was unknown.
            return $"hand-over {command.By.Key} is under way already";
        }

        if (transition.Election(command.Election) is not { Leader: { } leader, HandOver: null } election || election.Term != command.Term)
        {
            return Reject(
                transition,
                command.By,
                "hand-over",
                command.Election,
                $"{command.Election} changed: it is no longer led in term {command.Term}, or another hand-over is under way");
        }

        var handOver = new HandOver(command.Target, leader.Member, command.By)
        {
            IsResignation = command.ResignationMs is not null,
            QuarantineMs = command.ResignationMs ?? 0,
            Force = command.Force,
            IsRoutine = command.IsRoutine,
        };
        transition.Set(election with { HandOver = handOver });
        transition.Emit(new ClusterEvent.HandOverBegan(command.Election, command.Term, handOver));
        transition.Audit(
            handOver.IsResignation ? AuditVerbs.ResignationBegan : AuditVerbs.HandOverBegan,
            command.Election,
            command.Target,
            command.Term,
            by: command.By,
            from: leader.ToString(),
            detail: command.Force ? "by force" : null);
        return null;
    }

    public static string? AbortHandOver(Transition transition, Command.AbortHandOver command)
    {
        if (transition.Election(command.Election) is not { HandOver: { } handOver } election || election.Term != command.Term)
        {
            return $"no hand-over of {command.Election} in term {command.Term} is under way";
        }

        transition.Set(election with { HandOver = null });
        transition.Emit(new ClusterEvent.HandOverAborted(command.Election, command.Term, command.Reason));
        transition.Audit(
            AuditVerbs.HandOverAborted, command.Election, handOver.Target, command.Term, by: handOver.By, reason: command.Reason);
        transition.Complete(handOver.By, OperatorOutcome.Conflict, command.Reason, command.Election, command.Term);
        return null;
    }

    public static string? Drain(Transition transition, Command.Drain command)
    {
        var waiting = LeftVacantBy(transition.State, command.Member);
        transition.Set(transition.Member(command.Member) with { Drained = command.By });
        transition.Audit(AuditVerbs.Drained, member: command.Member, by: command.By);
        transition.Complete(
            command.By,
            OperatorOutcome.Done,
            $"{command.Member} is drained{(waiting.Count == 0 ? "" : $"; nobody leads {List(waiting)} until an operator approves")}");
        return null;
    }

    /// <summary>
    /// Returns the elections that the member leads and that would wait for an operator after it releases them, because every other
    /// candidate needs approval.
    /// </summary>
    public static IReadOnlyList<string> LeftVacantBy(ClusterState state, string member) =>
    [
        .. state.Elections.Values.Where(election =>
                election.Leader?.Member == member && ApprovalRules.MayRequireApproval(election.Policy) && NeedsApproval(state, election))
            .Select(election => election.Name),
    ];

    /// <summary>Formats the first ten names for a message.</summary>
    public static string List(IReadOnlyList<string> names) => $"{string.Join(", ", names.Take(10))}{(names.Count > 10 ? " …" : "")}";

    private static bool NeedsApproval(ClusterState state, ElectionState election)
    {
        var released = election with { Leader = null, HandOver = null, Cause = VacancyCause.HandedOver };
        var others = election.Candidates.Keys.Where(name => name != election.Leader!.Value.Member)
            .Select(state.SessionOf)
            .OfType<Sessions.SessionState>()
            .ToArray();
        return others.Length > 0 && others.All(other => ApprovalRules.WhyNotApproved(released, other, election.PolicyRevision) is not null);
    }

    public static string? Undrain(Transition transition, Command.Undrain command)
    {
        var member = transition.Member(command.Member);
        if (member.Drained is null)
        {
            return Reject(transition, command.By, "undrain", null, $"{command.Member} is not drained");
        }

        member = member with { Drained = null };
        transition.Set(member);
        if (member.HasLeft)
        {
            transition.Forget(member);
        }

        transition.Audit("undrained", member: command.Member, by: command.By);
        transition.Complete(command.By, OperatorOutcome.Done, $"{command.Member} may lead again");
        return null;
    }

    public static string? Pause(Transition transition, Command.SetPause command)
    {
        if (transition.Election(command.Election) is not { } election)
        {
            return RejectUnknown(transition, command.By, "pause", command.Election);
        }

        if (election.Pause is { } pause)
        {
            return Reject(
                transition,
                command.By,
                "pause",
                command.Election,
                $"{command.Election} is paused already, by {pause.By.Actor}: {pause.By.Reason}");
        }

        transition.Set(election with { Pause = new Pause(command.By, command.DurationMs) });
        transition.Audit("paused", command.Election, term: election.Term, by: command.By);
        transition.Complete(command.By, OperatorOutcome.Done, $"{command.Election} is paused", command.Election, election.Term);
        return null;
    }

    public static string? Resume(Transition transition, Command.ClearPause command)
    {
        if (transition.Election(command.Election) is not { Pause: not null } election)
        {
            return command.By is null
                ? $"{command.Election} is not paused"
                : Reject(transition, command.By, "resume", command.Election, $"{command.Election} is not paused");
        }

        transition.Set(election with { Pause = null });
        transition.Audit(
            "resumed",
            command.Election,
            term: election.Term,
            by: command.By,
            reason: command.By is null ? "its time is over" : null);
        if (command.By is not null)
        {
            transition.Complete(command.By, OperatorOutcome.Done, $"{command.Election} is resumed", command.Election, election.Term);
        }

        return null;
    }

    public static string? SetPolicy(Transition transition, Command.ChangePolicy command)
    {
        if (transition.Election(command.Election) is not { } election)
        {
            return RejectUnknown(transition, command.By, "policy", command.Election);
        }

        if (command.ExpectedRevision is { } expected && expected != election.PolicyRevision)
        {
            return Reject(
                transition,
                command.By,
                "policy",
                command.Election,
                $"the policy of {command.Election} is {Describe(election.Policy)} in revision {election.PolicyRevision} by now, " +
                $"not revision {expected}: look at it again",
                OperatorOutcome.Stale,
                field: "expectedRevision");
        }

        command = command with { Policy = command.Policy.InFormat(transition.State.Format) };
        transition.Set(election with
        {
            Policy = command.Policy,
            PolicyRevision = election.PolicyRevision + 1,
            IsPolicySetByOperator = !command.FollowsSettings,
            RecentTerms = [],
            Request = election.Request is { } request ? request with { IsEscalated = false, IsTimedOut = false } : null,
        });
        transition.Emit(new ClusterEvent.PolicySet(election.Name, command.Policy, command.By));
        transition.Audit(
            "policy-set",
            election.Name,
            term: election.Term,
            by: command.By,
            detail: $"from {election.Policy.Name} to {Describe(command.Policy)}");
        transition.Complete(
            command.By, OperatorOutcome.Done, $"{election.Name} is now {Describe(command.Policy)}", election.Name, election.Term);
        return null;
    }

    public static string? RecordDrill(Transition transition, Command.NoteDrill command)
    {
        var term = transition.Election(command.Election)?.Term ?? 0;
        var message = ResultText.WithGaps($"{command.Election} went from {command.From} to {command.To} and back", command.GapsMs);
        transition.Audit("drill", command.Election, command.To, term, by: command.By, from: command.From, detail: message);
        transition.Complete(command.By, OperatorOutcome.Done, message, command.Election, term, gapsMs: command.GapsMs);
        return null;
    }

    public static string? Refuse(Transition transition, Command.Refuse command) =>
        Reject(
            transition,
            command.By,
            command.Verb ?? "command",
            command.Election,
            command.Message,
            command.Outcome,
            command.Request,
            command.Field);

    /// <summary>Rejects a command for an election that does not exist.</summary>
    public static string RejectUnknown(Transition transition, OperatorNote by, string verb, string election) =>
        Reject(transition, by, verb, election, $"there is no election '{election}'", OperatorOutcome.NotFound);

    public static string Reject(
        Transition transition,
        OperatorNote by,
        string verb,
        string? election,
        string message,
        OperatorOutcome outcome = OperatorOutcome.Conflict,
        long request = 0,
        string? field = null)
    {
        var found = election is null ? null : transition.Election(election);
        var about = found?.Request?.Number == request ? found.Request : null;
        transition.Audit($"{verb}-refused", election, term: found?.Term ?? 0, by: by, reason: message, refused: true, about: about);
        transition.Complete(by, outcome, message, election, request: request, field: field);
        return message;
    }

    private static string Describe(PromotionPolicy policy)
    {
        if (policy.Name == PromotionPolicy.AutomaticName)
        {
            return policy.Name;
        }

        var handover = policy.AutomaticHandover ? ", automatic handover" : "";
        return $"{policy.Name} ({CountText.Of(policy.Approvals, "approval")}{handover})";
    }
}
