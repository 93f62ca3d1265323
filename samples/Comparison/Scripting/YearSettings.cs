namespace Comparison.Scripting;

/// <summary>The assumptions of the yearly projection. They are parameters, not measurements, and are listed in the report.</summary>
/// <param name="NightShare">The fraction of faults that occur at night.</param>
/// <param name="MorningMinutes">The mean wait of a fault at night without on-call staff.</param>
/// <param name="FalseWithinSeconds">A promotion is false when the old leader was back within this many seconds.</param>
/// <param name="MinutesPerFalsePromotion">
/// The cost of a false promotion in addition to its vacancy, in minutes of lost service. It covers cold caches, repeated work and
/// investigation.
/// </param>
/// <param name="ReactionMinutes">The operator reaction times listed in the table.</param>
/// <param name="DelaySeconds">The delay of the policy that promotes automatically after a delay.</param>
internal sealed record YearSettings(
    double NightShare,
    double MorningMinutes,
    double FalseWithinSeconds,
    double MinutesPerFalsePromotion,
    IReadOnlyList<double> ReactionMinutes,
    double DelaySeconds = YearSettings.DefaultDelaySeconds)
{
    public const double DefaultDelaySeconds = 15;
}
