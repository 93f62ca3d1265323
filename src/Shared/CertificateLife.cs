namespace Failover.Shared;

/// <summary>Decides when to warn about certificate expiry. Lifetimes range from a day to years, so the thresholds are fractions.</summary>
internal static class CertificateLife
{
    /// <summary>Late enough that automatic renewal, usually with a third of the lifetime left, never causes a notification.</summary>
    private const double UrgentShare = 0.02;

    /// <summary>The remaining fractions of the lifetime at which to warn. The last one is the expiry itself.</summary>
    public static readonly IReadOnlyList<double> Warnings = [0.1, UrgentShare, 0];

    /// <summary>Returns the number of thresholds that have been reached.</summary>
    public static int CountWarnings(DateTimeOffset begins, DateTimeOffset ends, DateTimeOffset now) =>
        Warnings.Count(share => ends - now <= share * (ends - begins));

    /// <summary>Whether so little time remains that an operator must be notified.</summary>
    public static bool IsUrgent(DateTimeOffset begins, DateTimeOffset ends, DateTimeOffset now) =>
        ends - now <= UrgentShare * (ends - begins);
}
