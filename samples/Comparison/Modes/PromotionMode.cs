namespace Comparison.Modes;

/// <summary>A promotion policy, shown as one column of the comparison.</summary>
internal sealed record PromotionMode(string Key, string Title, string Says, params string[] Settings)
{
    private const string Prefix = $"--Failover:Elections:{TaskDispatch.TaskDispatchOptions.Election}:Promotion";

    /// <summary>The number of automatic promotions that the third mode allows.</summary>
    public const int MaxPromotions = 2;

    public static PromotionMode Automatic { get; } = new(
        "automatic", "Automatic", "The best candidate is promoted immediately.", $"{Prefix}:Policy=automatic");

    public static PromotionMode Approval { get; } = new(
        "approval", "Operator-approved", "The cluster waits until an operator approves.", $"{Prefix}:Policy=operator-approved");

    public static PromotionMode Limits { get; } = new(
        "limits",
        "Automatic within limits",
        $"Automatic for up to {MaxPromotions} promotions in 5 minutes. Further promotions need approval.",
        $"{Prefix}:Policy=automatic-within-limits",
        $"{Prefix}:MostPromotions={MaxPromotions}",
        $"{Prefix}:Window=00:05:00");

    public static IReadOnlyList<PromotionMode> All { get; } = [Automatic, Approval, Limits];

    /// <summary>Returns the approval policy with a timeout that promotes the candidate.</summary>
    public static PromotionMode Delayed(double seconds) => new(
        "delay",
        FormattableString.Invariant($"Automatic after {seconds:0.#} s"),
        "The candidate is promoted after a delay, unless the old leader returns or an operator decides first.",
        $"{Prefix}:Policy=operator-approved",
        $"{Prefix}:RequestTimeout={TimeSpan.FromSeconds(seconds)}",
        $"{Prefix}:OnRequestTimeout=Promote");
}
