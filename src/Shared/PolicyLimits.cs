namespace Failover.Shared;

/// <summary>The limits of a promotion policy's settings.</summary>
internal static class PolicyLimits
{
    /// <summary>The maximum number of required approvals.</summary>
    public const int Approvals = 5;

    /// <summary>The maximum number of automatic promotions that a policy can allow per window.</summary>
    public const int Promotions = 30;

    /// <summary>The minimum for the window and for the request timeout.</summary>
    public static readonly TimeSpan MinTime = TimeSpan.FromSeconds(1);

    /// <summary>The maximum for the window and for the request timeout.</summary>
    public static readonly TimeSpan MaxTime = TimeSpan.FromDays(7);
}
