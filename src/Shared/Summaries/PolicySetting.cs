using System.Globalization;

namespace Failover.Shared;

/// <summary>A setting of a promotion policy, with the CLI's option and the dashboard's label for it.</summary>
internal sealed record PolicySetting(string Option, string Label, Func<PromotionPolicy, string> ValueIn)
{
    private const string None = "none";

    public static IReadOnlyList<PolicySetting> All { get; } =
    [
        new("--name", "Policy", policy => policy.Name),
        new("--approvals", "Required approvals", policy => Format(policy.Approvals)),
        new("--request-timeout", "Request timeout", policy => policy.RequestTimeoutMs is { } time ? DurationText.Format(time) : "never"),
        new("--on-timeout", "On timeout", policy => policy.OnRequestTimeout.ToString().ToLowerInvariant()),
        new("--approve-first-leader", "The first leader requires approval", policy => Format(policy.ApproveFirstLeader)),
        new("--approve-return", "A returning leader requires approval", policy => Format(policy.ApproveReturn)),
        new("--automatic-handover", "A planned stop or a drain hands over without approval", policy => Format(policy.AutomaticHandover)),
        new("--most-promotions", "Maximum automatic promotions", policy => policy.MostPromotions is { } max ? Format(max) : None),
        new("--window", "Time window", policy => DurationText.Format(policy.WindowMs)),
        new("--within-label", "Label that must match", policy => policy.WithinLabel ?? None),
    ];

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Format(bool isOn) => isOn ? "true" : "false";
}
