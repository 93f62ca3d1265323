namespace Failover.Shared;

/// <summary>What the replacement of an election's policy changes, in the same words for the CLI and the dashboard.</summary>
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

    /// <summary>Warns of promotions that no longer need approval, and of open requests that the changes may grant.</summary>
    public static IEnumerable<string> Warnings(IReadOnlyCollection<PolicyChange> changes)
    {
        var exemptions = changes.SelectMany(change => change.NewExemptions(), (change, exemption) => (change.Election, exemption))
            .GroupBy(pair => pair.exemption, pair => pair.Election);
        foreach (var exempted in exemptions)
        {
            yield return $"This change allows promotions without approval in {NameOrCount([.. exempted])}: {Describe(exempted.Key)}.";
        }

        ElectionStatus[] waiting = [.. changes.Select(change => change.Election).Where(election => election.Request is not null)];
        if (waiting.Length > 0)
        {
            yield return waiting.Length == 1
                ? $"The new policy applies at once to the open request of {NameOrCount(waiting)}, and may grant it."
                : $"The new policy applies at once to the open requests of {NameOrCount(waiting)}, and may grant them.";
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
}
