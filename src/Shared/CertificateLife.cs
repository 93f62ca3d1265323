namespace Failover.Shared;

/// <summary>Decides when to warn about certificate expiry. Lifetimes range from a day to years, so the thresholds are fractions.</summary>
internal static class CertificateLife
{
    /// <summary>The remaining fractions of the lifetime at which to warn. The last one is the expiry itself.</summary>
    public static readonly IReadOnlyList<double> Warnings = [0.1, 0.02, 0];

    /// <summary>Returns the number of thresholds that have been reached.</summary>
    public static int CountWarnings(DateTimeOffset begins, DateTimeOffset ends, DateTimeOffset now) =>
        Warnings.Count(share => ends - now <= share * (ends - begins));
}
