namespace Failover.Shared;

/// <summary>What the replacement of an election's policy changes, in the same words for the CLI and the dashboard.</summary>
/// <remarks>The predictions restate <c>ApprovalRules</c>, which reads the replicated state, in terms of a status.</remarks>
internal sealed record PolicyChange(ElectionStatus Election, PromotionPolicy Next)
{
    /// <summary>A way in which a policy promotes without approval.</summary>
    private enum Exemption
    {
        Always,
        WithinLimits,
        WiderLimits,
        CustomPolicy,
        Timeout,
        Handover,
        FirstLeader,
        Return,
    }

    /// <summary>Warns of promotions that no longer need approval, and of open requests that the changes grant.</summary>
    public static IEnumerable<string> Warnings(IReadOnlyCollection<PolicyChange> changes)
    {
        var exemptions = changes.SelectMany(change => change.NewExemptions(), (change, exemption) => (change.Election, exemption))
            .GroupBy(pair => pair.exemption, pair => pair.Election);
        foreach (var exempted in exemptions)
        {
            yield return $"This change allows promotions without approval in {NameOrCount([.. exempted])}: {Describe(exempted.Key)}.";
        }

        ElectionStatus[] granted = [.. changes.Where(change => change.GrantsRequest()).Select(change => change.Election)];
        if (granted.Length > 0)
        {
            yield return $"This change grants the open {(granted.Length == 1 ? "request" : "requests")} of {NameOrCount(granted)} at once.";
        }
    }

    public bool Affects(PolicySetting setting) => setting.ValueIn(Election.Policy) != setting.ValueIn(Next);

    /// <summary>For example <c>from 2 to 1</c>.</summary>
    public string Describe(PolicySetting setting) => $"from {setting.ValueIn(Election.Policy)} to {setting.ValueIn(Next)}";

    private static string NameOrCount(ElectionStatus[] elections) =>
        elections is [var only] ? ElectionNames.Display(only.Name) : CountText.Of(elections.Length, "election");

    private static string Describe(Exemption exemption) => exemption switch
    {
        Exemption.Always => "every promotion is automatic",
        Exemption.WithinLimits => "a promotion within the limits is automatic",
        Exemption.WiderLimits => "the new limits allow automatic promotions that the old ones did not",
        Exemption.CustomPolicy => "the custom policy decides whether approval is needed",
        Exemption.Timeout => "a request that times out promotes its candidate",
        Exemption.Handover => "a planned stop or a drain hands over automatically",
        Exemption.FirstLeader => "the first leader is promoted automatically",
        _ => "a returning leader is promoted automatically",
    };

    private IEnumerable<Exemption> NewExemptions()
    {
        var current = Election.Policy;
        if (current.Name == PromotionPolicy.AutomaticName)
        {
            return [];
        }

        return ExemptionsOf(Next).Except(ExemptionsOf(current)).Concat(WidensLimits() ? [Exemption.WiderLimits] : []);
    }

    private IEnumerable<Exemption> ExemptionsOf(PromotionPolicy policy)
    {
        if (policy.Name == PromotionPolicy.AutomaticName)
        {
            return [Exemption.Always];
        }

        var isBuiltIn = BuiltInPolicies.Contains(policy);
        (Exemption Exemption, bool Applies)[] rules =
        [
            (Exemption.WithinLimits, policy.Name == PromotionPolicy.WithinLimitsName),
            (Exemption.CustomPolicy, !isBuiltIn && policy.Name != Election.Policy.Name),
            (Exemption.Timeout, policy is { RequestTimeoutMs: not null, OnRequestTimeout: RequestTimeoutAction.Promote }),
            (Exemption.Handover, isBuiltIn && policy.AutomaticHandover),
            (Exemption.FirstLeader, isBuiltIn && !policy.ApproveFirstLeader && Election.Term == 0),
            (Exemption.Return, isBuiltIn && !policy.ApproveReturn),
        ];
        return rules.Where(rule => rule.Applies).Select(rule => rule.Exemption);
    }

    private bool WidensLimits()
    {
        var current = Election.Policy;
        if (current.Name != PromotionPolicy.WithinLimitsName || Next.Name != current.Name)
        {
            return false;
        }

        var allowsMore = current.MostPromotions is { } max
            && (Next.MostPromotions is null || Next.MostPromotions > max || Next.WindowMs < current.WindowMs);
        return allowsMore || (current.WithinLabel is not null && Next.WithinLabel != current.WithinLabel);
    }

    /// <summary>A timeout grants nothing at once, because a new policy restarts it.</summary>
    private bool GrantsRequest() =>
        Election is { Request: { } request, Pause: null }
        && Election.Candidates.Any(candidate =>
            candidate.Excluded is null && (IsApproved(request, candidate) || IsExempt(request.Evidence, candidate)));

    private bool IsApproved(PromotionRequest request, CandidateReport candidate) =>
        request.Approvals.Count(approval => approval.Candidate == candidate.Member) >= Next.Approvals;

    private bool IsExempt(Evidence evidence, CandidateReport candidate)
    {
        if (Next.Name == PromotionPolicy.AutomaticName)
        {
            return true;
        }

        if (!BuiltInPolicies.Contains(Next) || Election.PassedOver.Any(passed => passed.Session == candidate.Session))
        {
            return false;
        }

        if (Election.Term == 0)
        {
            return !Next.ApproveFirstLeader;
        }

        if (!Next.ApproveReturn && IsReturn(evidence, candidate.Member))
        {
            return true;
        }

        // A new policy also resets the count of automatic promotions, so only the label can still require approval.
        return Next.Name == PromotionPolicy.WithinLimitsName
            ? IsWithinLabel(evidence, candidate)
            : Next.AutomaticHandover && Election.Cause is VacancyCause.HandedOver or VacancyCause.Goodbye;
    }

    private bool IsReturn(Evidence evidence, string member) =>
        evidence.OldLeader?.Member == member
        && Election.Cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired
            or VacancyCause.SessionReplaced or VacancyCause.Goodbye
        && Election.PassedOver.All(passed => passed.Session.Member != member);

    private bool IsWithinLabel(Evidence evidence, CandidateReport candidate) =>
        Next.WithinLabel is not { } label
        || evidence.RecentPromotions is not [.., var last]
        || (last.Labels.TryGetValue(label, out var value) && candidate.Labels.GetValueOrDefault(label) == value);
}
