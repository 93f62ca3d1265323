using Failover.Coordination.Leaderships;
using Failover.Operations;

namespace Failover.Configuration;

/// <summary>Finds the settings of elections that have no effect without another setting.</summary>
internal static class IgnoredSettings
{
    private static readonly ElectionOptions Defaults = new();

    /// <summary>Returns one warning for all elections that have the same mistake.</summary>
    public static IEnumerable<string> Describe(FailoverOptions options, string section) =>
        from election in options.Elections
        from ignored in Find(election.Value)
        group election.Key by ignored into alike
        select $"{section}:Elections:{alike.First()}:{alike.Key.Key} has no effect, because {alike.Key.Cause} " +
            $"{NameList.Of([.. alike])} {alike.Key.Effect}. Set {alike.Key.Fix}, or remove the setting.";

    private static IEnumerable<Ignored> Find(ElectionOptions election)
    {
        var promotion = election.Promotion;
        if (promotion.Policy == PromotionPolicy.AutomaticName && FindApprovalSetting(promotion) is { } setting)
        {
            yield return new Ignored(
                $"Promotion:{setting}",
                "the policy of",
                $"is {PromotionPolicy.AutomaticName}, so no approval will be requested",
                $"Promotion:Policy to {PromotionPolicy.OperatorApprovedName} or {PromotionPolicy.WithinLimitsName}");
        }
        else if (promotion.RequestTimeout is null && promotion.OnRequestTimeout != Defaults.Promotion.OnRequestTimeout)
        {
            yield return new Ignored("Promotion:OnRequestTimeout", "the requests of", "never time out", "Promotion:RequestTimeout");
        }

        if (election.AutoBalance == true && !Balancer.AllowsBalancing(promotion.ToPolicy()))
        {
            var limit = promotion.Policy == PromotionPolicy.WithinLimitsName ? " with MostPromotions" : "";
            var approve = promotion.Policy == PromotionPolicy.OperatorApprovedName ? " --approve" : "";
            yield return new Ignored(
                nameof(election.AutoBalance),
                "the policy of",
                $"is {promotion.Policy}{limit}, under which only 'failover balance{approve}' spreads the leaderships",
                $"Promotion:Policy to {PromotionPolicy.AutomaticName}");
        }

        if (election.ServiceFailureAction != ServiceFailureAction.Restart && FindRestartSetting(election) is { } delay)
        {
            yield return new Ignored(delay, "a failed leader service of", "is not restarted", "ServiceFailureAction to Restart");
        }
    }

    /// <summary>Returns the name of a setting that has an effect only if promotions can need approval, or null.</summary>
    public static string? FindApprovalSetting(PromotionOptions promotion) => promotion switch
    {
        { Approvals: > 1 } => nameof(promotion.Approvals),
        { RequestTimeout: not null } => nameof(promotion.RequestTimeout),
        { ApproveFirstLeader: true } => nameof(promotion.ApproveFirstLeader),
        { ApproveReturn: true } => nameof(promotion.ApproveReturn),
        { AutomaticHandover: true } => nameof(promotion.AutomaticHandover),
        { MostPromotions: not null } => nameof(promotion.MostPromotions),
        { WithinLabel: not null } => nameof(promotion.WithinLabel),
        _ when promotion.OnRequestTimeout != Defaults.Promotion.OnRequestTimeout => nameof(promotion.OnRequestTimeout),
        _ when promotion.Window != Defaults.Promotion.Window => nameof(promotion.Window),
        _ => null,
    };

    private static string? FindRestartSetting(ElectionOptions election)
    {
        if (election.RestartDelay != Defaults.RestartDelay)
        {
            return nameof(election.RestartDelay);
        }

        return election.MaxRestartDelay != Defaults.MaxRestartDelay ? nameof(election.MaxRestartDelay) : null;
    }

    /// <summary>The parts of a warning. The names of the elections go between the cause and the effect.</summary>
    private sealed record Ignored(string Key, string Cause, string Effect, string Fix);
}
