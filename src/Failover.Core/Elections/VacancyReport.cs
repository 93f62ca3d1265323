using Failover.Shared;

namespace Failover.Elections;

/// <summary>Explains why an election has no leader and what an operator can do about it.</summary>
/// <param name="Why">A human-readable explanation, without an initial capital or a final period.</param>
/// <param name="NextStep">The CLI arguments to run, or null if no action is needed.</param>
internal sealed record VacancyReport(string Why, string? NextStep)
{
    private const int MaxNamed = 5;

    /// <summary>A service that ran for longer than this did not simply repeat its predecessor's failure.</summary>
    private static readonly TimeSpan ShortTerm = TimeSpan.FromMinutes(5);

    /// <summary>Returns the report for a vacant election, or null if it has a leader.</summary>
    public static VacancyReport? Of(ClusterState state, ElectionState election, IReadOnlyList<KeySourceProblem>? keySources = null)
    {
        if (!election.IsVacant)
        {
            return null;
        }

        var cause = DescribeCause(state, election);
        var obstacle = FindObstacle(state, election, keySources ?? []);
        var forecast = HasServiceFailedRepeatedly(election)
            ? "; the service keeps failing, so the next leader will probably fail as well unless the error is fixed first"
            : "";
        return new VacancyReport($"{cause}; {obstacle.Description}{forecast}", obstacle.NextStep);
    }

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
            && election.Since - last.At < ShortTerm;
        return hasFailedAgain || election.Quarantined.Values.Count(quarantine => quarantine.Cause == VacancyCause.ServiceFailed) > 1;
    }

    /// <summary>A leader may have been deposed because of another election, so this one's own records do not name the operator.</summary>
    private static string DescribeCause(ClusterState state, ElectionState election) =>
        election is { Cause: VacancyCause.Operator, Last: { } last } && state.Audit.Decisions.FindDeposal(last.Leader) is { } deposal
            ? $"{last.Leader.Member} was deposed by {deposal.Actor}{(deposal.Reason is null ? "" : $" ({deposal.Reason})")}"
            : DisplayText.Vacancy(election.Cause, election.Reason);

    private static Obstacle FindObstacle(ClusterState state, ElectionState election, IReadOnlyList<KeySourceProblem> keySources)
    {
        var explain = $"explain {election.Name}";
        if (AwaitsKeySource(state, election, keySources))
        {
            var failures = KeySourceText.Locate(KeySourceText.FailuresOf(NameSyntax.GroupOf(election.Name), keySources));
            return new Obstacle($"no running member has joined it, and the key source of its group is failing on {failures}", explain);
        }

        if (GroupRules.HasNoRunningCandidate(state, election) && NeedsRemoval(election))
        {
            var kept = GroupRules.AwaitsOperator(election) ? ", and it is kept until an operator approves a leader or removes it" : "";
            var needsApproval = election.Request is not null || election.Policy.Name == PromotionPolicy.OperatorApprovedName;
            var restart = needsApproval ? "; if its key is still in use, start a replica, then approve" : "";
            return new Obstacle(
                $"no running member has joined it{List(state, election, election.Candidates.Keys)}{kept}{restart}",
                $"{RemovalRules.Verb} {election.Name} --reason TEXT");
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
            var step = HasServiceFailedRepeatedly(election) ? explain : $"approve {election.Name}";
            var failure = ApprovalText.FailureSuffix(request);
            var proposal = failure.Length == 0 ? "" : $", and proposes {request.Candidate?.Member}{failure}";
            return new Obstacle($"request {request.Number} is awaiting approval{proposal}", step);
        }

        if (election.Pause is { } pause)
        {
            return new Obstacle($"it is {VacancyText.Of(pause)}", $"resume {election.Name}");
        }

        if (election.HandOver is not null)
        {
            return new Obstacle("the next leader is being promoted", null);
        }

        string[] eligible = [.. election.Candidates.Keys.Where(member => Eligibility.Check(state, election, member) is null)];
        if (eligible.Length == 0)
        {
            return new Obstacle($"no candidate is eligible{List(state, election, election.Candidates.Keys)}", explain);
        }

        if (!eligible.All(IsPassedOver))
        {
            return new Obstacle("the next leader is being chosen", explain);
        }

        const string AllPassedOver = "every candidate was rejected, or its request timed out";
        if (!ApprovalRules.OneOperatorDecides(election))
        {
            // One operator cannot promote here, and no request is open. A rejection applies only to the session that was rejected.
            return new Obstacle($"{AllPassedOver}; restart a candidate to get a new request", $"elections {election.Name}");
        }

        return new Obstacle(AllPassedOver, $"promote {election.Name} {eligible[0]} --reason TEXT");

        bool IsPassedOver(string member) => election.PassedOver.Any(passed => passed.Session == state.SessionOf(member)!.Id);
    }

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

    private sealed record Obstacle(string Description, string? NextStep);
}
