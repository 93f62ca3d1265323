namespace Failover.Elections;

/// <summary>Applies operators' decisions on promotions. Log order resolves races, and the loser's result names the winner.</summary>
internal static class DecisionRules
{
    public static string? Approve(Transition transition, Command.ApproveRequest command)
    {
        var by = command.By;
        if (Find(transition, "approve", command.Election, command.Request, command.Revision, by, out var refusal)
            is not ({ } election, { } request))
        {
            return refusal;
        }

        if (!ApprovalRules.IsListedInEvidence(request, command.Candidate))
        {
            return OperatorRules.Reject(
                transition,
                by,
                "approve",
                command.Election,
                $"{command.Candidate.Member} has come back as {command.Candidate} since revision {request.Revision}: look at the next",
                OperatorOutcome.Stale,
                request: request.Number);
        }

        if (WhyApprovalIsInvalid(transition, election, request, command) is { } why)
        {
            return OperatorRules.Reject(transition, by, "approve", command.Election, why, request: request.Number);
        }

        var approvals = request.Approvals.Append(new Approval(command.Candidate.Member, command.Force, by, transition.At)).ToArray();
        RequestRules.Change(transition, election, request with { Approvals = approvals }, RequestStep.Approved, null, by);
        election = transition.Election(command.Election)!;
        var needsForce = ElectionRules.FindObstacle(transition, election, command.Candidate, force: false) is not null;
        var given = ApprovalRules.ApprovalsOf(election.Request!, command.Candidate.Member, needsForce);
        if (given >= election.Policy.Approvals)
        {
            ElectionRules.Begin(transition, election, transition.State.Find(command.Candidate)!, by, command.Force);
            var promoted = transition.Election(election.Name)!;
            transition.Complete(by, OperatorOutcome.Done, Describe(promoted), election.Name, promoted.Term, request.Number);
        }
        else
        {
            transition.Complete(
                by,
                OperatorOutcome.Done,
                $"approved {command.Candidate.Member} for {election.Name}: {given} of {election.Policy.Approvals} approvals; "
                    + $"other operators must approve revision {request.Revision} of request {request.Number}",
                election.Name,
                election.Term,
                request.Number);
        }

        return null;
    }

    public static string? Reject(Transition transition, Command.RejectRequest command)
    {
        if (Find(transition, "reject", command.Election, command.Request, command.Revision, command.By, out var refusal)
            is not ({ } election, { } request))
        {
            return refusal;
        }

        RequestRules.PassOver(transition, election, request, "request-rejected", command.By.Reason ?? "rejected", command.By);
        transition.Complete(
            command.By,
            OperatorOutcome.Done,
            $"request {request.Number} is rejected: {request.Candidate?.Member ?? "nobody"} is not proposed again during this vacancy",
            election.Name,
            election.Term,
            request.Number);
        return null;
    }

    public static string? Promote(Transition transition, Command.PromoteByOperator command)
    {
        var by = command.By;
        if (transition.Election(command.Election) is not { } election)
        {
            return OperatorRules.RejectUnknown(transition, by, "promote", command.Election);
        }

        if (!election.IsVacant || election.Term != command.ExpectedTerm)
        {
            return OperatorRules.Reject(
                transition,
                by,
                "promote",
                command.Election,
                $"{command.Election} has moved on: {Describe(election)}",
                OperatorOutcome.Stale);
        }

        if (!by.IsOperator && ApprovalRules.MayRequireApproval(election.Policy))
        {
            return OperatorRules.Reject(
                transition,
                by,
                "promote",
                command.Election,
                $"the policy of {election.Name} is {election.Policy.Name}: only an operator promotes");
        }

        if (!ApprovalRules.OneOperatorDecides(election))
        {
            return OperatorRules.Reject(
                transition,
                by,
                "promote",
                command.Election,
                $"the policy of {election.Name} asks for {election.Policy.Approvals} operators: approve its promotion request");
        }

        if (ElectionRules.FindObstacle(transition, election, command.Candidate, command.Force) is { } why)
        {
            return OperatorRules.Reject(transition, by, "promote", command.Election, why, OperatorOutcome.NotEligible);
        }

        ElectionRules.Begin(transition, election, transition.State.Find(command.Candidate)!, by, command.Force);
        var promoted = transition.Election(election.Name)!;
        transition.Complete(by, OperatorOutcome.Done, Describe(promoted), election.Name, promoted.Term);
        return null;
    }

    /// <summary>
    /// Describes an election's current state for a command that arrived late. The text is also recorded, so it must not change
    /// (docs/design/storage.md).
    /// </summary>
    public static string Describe(ElectionState election)
    {
        if (election.Leader is { } leader)
        {
            return $"{leader.Member} leads in term {election.Term}";
        }

        return election.Request is { } request
            ? $"vacant after term {election.Term}, with request {request.Number} open in revision {request.Revision}"
            : $"vacant after term {election.Term}";
    }

    private static string? WhyApprovalIsInvalid(
        Transition transition,
        ElectionState election,
        PromotionRequest request,
        Command.ApproveRequest command)
    {
        if (!command.By.IsOperator)
        {
            return "only an operator approves";
        }

        if (request.Approvals.Any(approval => approval.By.Actor == command.By.Actor))
        {
            return $"{command.By.Actor} has approved revision {request.Revision} already; another operator must";
        }

        return ElectionRules.FindObstacle(transition, election, command.Candidate, command.Force);
    }

    /// <summary>
    /// Returns the open request if it has the given number and revision. Otherwise records the rejection of the command, and returns null.
    /// </summary>
    private static (ElectionState, PromotionRequest)? Find(
        Transition transition,
        string verb,
        string name,
        long number,
        int revision,
        OperatorNote by,
        out string? refusal)
    {
        refusal = null;
        var found = RequestRules.Find(transition, name, number);
        if (found is not var (election, request))
        {
            refusal = OperatorRules.Reject(
                transition,
                by,
                verb,
                name,
                WhyClosed(transition.State, name, number),
                WhyClosedOutcome(transition.State, name, number),
                request: number);
            return null;
        }

        if (request.Revision != revision)
        {
            refusal = OperatorRules.Reject(transition, by, verb, name, WhyStale(request, revision), OperatorOutcome.Stale, request: number);
            return null;
        }

        return (election, request);
    }

    public static string WhyStale(PromotionRequest request, int revision) =>
        $"request {request.Number} is in revision {request.Revision} by now, not {revision}: look at its evidence again";

    /// <summary>Describes what happened to a request that is no longer open or never existed.</summary>
    public static string WhyClosed(ClusterState state, string name, long number)
    {
        if (!state.Elections.TryGetValue(name, out var election))
        {
            return $"there is no election '{name}'";
        }

        var last = state.Audit.Records.LastOrDefault(record => record.Request == number && record.Election == name && !record.Refused);
        if (last is null)
        {
            return $"{name} has no request {number}; it is {Describe(election)}";
        }

        var member = last.Member is null ? "" : $" {last.Member}";
        var actor = last.Actor is null ? "" : $" by {last.Actor}";
        return $"request {number} was decided: {last.Verb}{member}{actor}; {name} is now: {Describe(election)}";
    }

    public static OperatorOutcome WhyClosedOutcome(ClusterState state, string name, long number) =>
        !state.Elections.ContainsKey(name) || number <= 0 || number > state.LastRequest
            ? OperatorOutcome.NotFound
            : OperatorOutcome.Conflict;
}
