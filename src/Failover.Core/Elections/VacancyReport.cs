using Failover.Shared;

namespace Failover.Elections;

/// <summary>Explains why an election has no leader and what an operator can do about it.</summary>
/// <param name="Why">A human-readable explanation, without an initial capital or a final period.</param>
/// <param name="NextStep">The CLI arguments to run, or null if no action is needed.</param>
internal sealed record VacancyReport(string Why, string? NextStep)
{
    private const int MaxNamed = 5;

    /// <summary>The part of <see cref="Why"/> that names a remedy other than <see cref="NextStep"/>, or null.</summary>
    public string? Remedy { get; private init; }

    /// <summary>The advice if the vacancy lasts only because every eligible candidate was rejected, or null.</summary>
    public RejectionAdvice? Rejection { get; private init; }

    /// <summary>Returns the report for a vacant election, or null if it has a leader.</summary>
    public static VacancyReport? Of(
        ClusterState state,
        ElectionState election,
        IReadOnlyList<KeySourceProblem>? keySources = null,
        IReadOnlyCollection<string>? voters = null)
    {
        if (!election.IsVacant)
        {
            return null;
        }

        var cause = DescribeCause(state, election);
        var obstacle = FindObstacle(state, election, keySources ?? [], voters);
        var forecast = HasServiceFailedRepeatedly(election)
            ? "; the service keeps failing, so the next leader will probably fail as well unless the error is fixed first"
            : "";
        var remedy = obstacle.Remedy is null ? "" : $"; {obstacle.Remedy}";
        return new VacancyReport($"{cause}; {obstacle.Description}{remedy}{forecast}", obstacle.NextStep)
        {
            Remedy = obstacle.Remedy,
            Rejection = obstacle.Rejection,
        };
    }

    /// <summary>How one operator can lower the election's required approvals, and restore them.</summary>
    public static ApprovalOverride OverrideOf(ClusterState state, ElectionState election, IReadOnlyCollection<string>? voters) => new(
        election.Policy.Approvals,
        election.IsPolicySetByOperator,
        ConfiguredPolicy.Of(state, election, voters) is { ConfiguredOtherwise: [] });

    /// <summary>Whether no running member has joined the election while a key source fails, so that its key may still be in use.</summary>
    public static bool AwaitsKeySource(ClusterState state, ElectionState election, IReadOnlyList<KeySourceProblem> keySources) =>
        keySources.Count > 0
        && election.IsVacant
        && GroupRules.HasNoRunningCandidate(state, election)
        && NeedsRemoval(election)
        && KeySourceText.FailuresOf(NameSyntax.GroupOf(election.Name), keySources).Length > 0;

    /// <summary>
    /// Whether the election is vacant after several failures of its service, which probably have a common cause. The quarantines alone
    /// would not show that, because the first may have ended before an operator approved the second leader.
    /// </summary>
    public static bool HasServiceFailedRepeatedly(ElectionState election)
    {
        if (!election.IsVacant)
        {
            return false;
        }

        var hasFailedAgain = election is { Cause: VacancyCause.ServiceFailed, Last: { Cause: VacancyCause.ServiceFailed } last }
            && election.Since - last.At < FailureHistory.ShortTerm;
        return hasFailedAgain || election.Quarantined.Values.Count(quarantine => quarantine.Cause == VacancyCause.ServiceFailed) > 1;
    }

    /// <summary>A leader may have been deposed because of another election, so this one's own records do not name the operator.</summary>
    private static string DescribeCause(ClusterState state, ElectionState election) =>
        election is { Cause: VacancyCause.Operator, Last: { } last } && state.Audit.Decisions.FindDeposal(last.Leader) is { } deposal
            ? $"{last.Leader.Member} was deposed by {deposal.Actor}{(deposal.Reason is null ? "" : $" ({deposal.Reason})")}"
            : DisplayText.Vacancy(election.Cause, election.Reason);

    private static Obstacle FindObstacle(
        ClusterState state, ElectionState election, IReadOnlyList<KeySourceProblem> keySources, IReadOnlyCollection<string>? voters)
    {
        var explain = $"explain {election.Name}";
        if (AwaitsKeySource(state, election, keySources))
        {
            var failures = KeySourceText.Locate(KeySourceText.FailuresOf(NameSyntax.GroupOf(election.Name), keySources));
            return new Obstacle($"no running member has joined it, and the key source of its group is failing on {failures}", explain);
        }

        if (GroupRules.HasNoRunningCandidate(state, election) && NeedsRemoval(election))
        {
            return DescribeUnjoined(state, election, keySources);
        }

        // A request stays open during a pause, but cannot be approved.
        if (election.Pause is { } pause)
        {
            return new Obstacle($"it is {VacancyText.Of(pause)}", $"resume {election.Name}");
        }

        if (FindRejection(state, election, voters) is { } rejection)
        {
            return DescribeRejection(election, rejection);
        }

        if (election.Request is { Candidate: null } blocked)
        {
            var excluded = election.Candidates.Keys.Where(member => Eligibility.Check(state, election, member) is not null);
            return new Obstacle(
                $"no candidate is eligible{List(state, election, excluded)}, so request {blocked.Number} cannot be approved yet; "
                    + $"{ApprovalText.CandidateStep}, then approve",
                explain);
        }

        if (election.Request is { } request)
        {
            var approve = $"approve {election.Name}{ApprovalChoice.CandidateOption([request])}";
            var step = HasServiceFailedRepeatedly(election) ? explain : approve;
            var failure = ApprovalText.FailureSuffix(request);
            var proposal = failure.Length == 0 ? "" : $", and proposes {request.Candidate?.Member}{failure}";
            return new Obstacle($"request {request.Number} is awaiting approval{proposal}", step);
        }

        // A custom policy can also delay the successor of a handover.
        var isBuiltIn = BuiltInPolicies.Contains(election.Policy);
        if (election.HandOver is not null && isBuiltIn)
        {
            return new Obstacle("the next leader is being promoted", null);
        }

        if (!FindEligible(state, election).Any())
        {
            var reasons = List(state, election, election.Candidates.Keys);
            return new Obstacle($"no candidate is eligible{reasons}", explain, FindRemedyWithoutCandidates(state, election));
        }

        var progress = isBuiltIn ? "the next leader is being chosen" : $"the policy '{election.Policy.Name}' has not chosen a leader";
        return new Obstacle(progress, explain);
    }

    private static IEnumerable<string> FindEligible(ClusterState state, ElectionState election) =>
        election.Candidates.Keys.Where(member => Eligibility.Check(state, election, member) is null);

    private static RejectionAdvice? FindRejection(ClusterState state, ElectionState election, IReadOnlyCollection<string>? voters)
    {
        if (election.PassedOver.IsEmpty || election.Request?.Candidate is not null)
        {
            return null;
        }

        var sessions = FindEligible(state, election).Select(member => state.SessionOf(member)?.Id);
        return RejectionAdvice.FindIfAllRejected(sessions, election.PassedOver) is { } rejected
            ? new(rejected, election.Request, ApprovalRules.OneOperatorDecides(election) ? null : OverrideOf(state, election, voters))
            : null;
    }

    /// <summary>Unless one promotion ends the vacancy, the next step is read-only, so that no script overrides an operator.</summary>
    private static Obstacle DescribeRejection(ElectionState election, RejectionAdvice rejection)
    {
        var explain = $"explain {election.Name}";
        var obstacle = new Obstacle(rejection.Problem, explain, rejection.Remedy) { Rejection = rejection };
        if (rejection is not { Request: null, Override: null })
        {
            return obstacle;
        }

        var ranking = rejection.Choice == RejectionAdvice.Placeholder ? $", and 'failover {explain}' ranks them" : "";
        return obstacle with
        {
            NextStep = $"promote {election.Name} {rejection.Choice} --reason TEXT",
            Remedy = rejection.Remedy + ranking,
        };
    }

    /// <summary>
    /// Removal is the next step only for a key that its last candidate has left on purpose. After a crash, a shutdown or an emptied list,
    /// the key is probably still in use, and its first leader after a removal would need no approval.
    /// </summary>
    private static Obstacle DescribeUnjoined(ClusterState state, ElectionState election, IReadOnlyList<KeySourceProblem> keySources)
    {
        var explain = $"explain {election.Name}";
        var unjoined = $"no running member has joined it{List(state, election, election.Candidates.Keys)}";
        var approve = NeedsApproval(election) ? ", then approve" : "";
        var group = NameSyntax.GroupOf(election.Name);
        if (keySources.Any(problem => problem.Kind == KeySourceProblemKind.Emptied && problem.Group == group))
        {
            var emptied = $"{unjoined}, and the key source of its group returned an empty list";
            return new Obstacle(emptied, explain, $"restore the list{approve}");
        }

        if (election.IsAbandoned)
        {
            return new Obstacle(
                $"{unjoined}, and it is kept until an operator approves a leader or removes it",
                $"{RemovalRules.Verb} {election.Name} --reason TEXT",
                $"if its key is still in use, let a replica join it{approve}");
        }

        return new Obstacle(unjoined, explain, $"start a replica{approve}; use {RemovalRules.Verb} only if its key is no longer in use");
    }

    private static string? FindRemedyWithoutCandidates(ClusterState state, ElectionState election)
    {
        if (!election.IsAbandoned && !election.Candidates.Values.Any(state.IsLive))
        {
            return NeedsApproval(election) ? "start a replica, then approve" : "start a replica";
        }

        if (election.Quarantined.IsEmpty)
        {
            return null;
        }

        return NeedsApproval(election) ? "wait until a quarantine ends and a request opens" : "wait until a quarantine ends";
    }

    private static bool NeedsApproval(ElectionState election) =>
        election.Request is not null || election.Policy.Name == PromotionPolicy.OperatorApprovedName;

    /// <summary>A paused election may disappear when it is resumed, and one that was left is about to.</summary>
    private static bool NeedsRemoval(ElectionState election) =>
        GroupRules.AwaitsOperator(election) || (election.Pause is null && !GroupRules.IsObsolete(election));

    /// <summary>Names the members that share a reason together, and does not repeat the reason of the vacancy.</summary>
    private static string List(ClusterState state, ElectionState election, IEnumerable<string> members)
    {
        string[] reasons = [.. members.GroupBy(Describe).Select(group => $"{OperatorRules.List([.. group])}: {group.Key}")];
        if (reasons.Length == 0)
        {
            return "";
        }

        var ellipsis = reasons.Length > MaxNamed ? " …" : "";
        return $" ({string.Join("; ", reasons.Take(MaxNamed))}{ellipsis})";

        string Describe(string member) => Eligibility.Check(state, election, member)! switch
        {
            { Reason: IneligibilityReason.Quarantined } when Repeats(election.Quarantined[member].Reason) => "it is quarantined",
            { Reason: IneligibilityReason.Unfit, Detail: var detail } when Repeats(detail) => "it is unhealthy",
            var other => other.Describe(),
        };

        bool Repeats(string? reason) => reason is not null && reason == election.Reason;
    }

    private sealed record Obstacle(string Description, string? NextStep, string? Remedy = null)
    {
        public RejectionAdvice? Rejection { get; init; }
    }
}
