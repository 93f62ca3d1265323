namespace Failover.Shared;

/// <summary>Distinguishes the built-in promotion policies from those that an application registers.</summary>
internal static class BuiltInPolicies
{
    public static bool Contains(PromotionPolicy policy) =>
        policy.Name is PromotionPolicy.AutomaticName or PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName;
}
