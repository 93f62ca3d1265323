using Failover.Operations;

namespace Failover.Configuration;

/// <summary>Rejects settings for approvals in an election whose policy is automatic only because it was never set.</summary>
internal static class MissingPolicyRule
{
    /// <summary>Adds one error for all elections that have the same mistake. Only a candidate's policy takes effect.</summary>
    public static void Check(FailoverOptions options, ConfigurationProblems problems)
    {
        var mistakes =
            from election in options.Elections
            where options.IsCandidateOf(election.Value) && !election.Value.Promotion.IsPolicySet
            let setting = FindApprovalSetting(election.Value.Promotion)
            where setting is not null
            group election.Key by setting;

        var policy = options.IsHostedByCli ? "--policy" : nameof(PromotionOptions.Policy);
        foreach (var alike in mistakes)
        {
            problems.Add(
                $"Elections:{alike.First()}:Promotion:Policy",
                null,
                $"{alike.Key} is set, but no promotion in {NameList.Of([.. alike])} would wait for approval. Set {policy} to " +
                $"{PromotionPolicy.OperatorApprovedName} or {PromotionPolicy.WithinLimitsName}. If promotions are meant to be automatic, " +
                $"remove {alike.Key}, or set {policy} to {PromotionPolicy.AutomaticName}.");
        }
    }

    /// <summary>One approval is the default, but whoever writes it into the settings expects promotions to wait for it.</summary>
    private static string? FindApprovalSetting(PromotionOptions promotion) => promotion is { HasApprovalsKey: true, Approvals: 1 }
        ? nameof(promotion.Approvals)
        : IgnoredSettings.FindApprovalSetting(promotion);
}
