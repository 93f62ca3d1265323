using System.Globalization;

namespace Failover.Shared;

/// <summary>Describes the expiry of a member's certificate for the CLI, the dashboard and notifications.</summary>
internal static class CertificateText
{
    /// <summary>The assumed certificate lifetime if the member does not report a start date.</summary>
    private static readonly TimeSpan AssumedLifetime = TimeSpan.FromDays(300);

    /// <summary>Returns a warning if the responding member's certificate expires soon or has expired, and otherwise null.</summary>
    public static string? Warning(ClusterStatus status, DateTimeOffset now)
    {
        if (status.CertificateExpires is not { } end
            || CertificateLife.CountWarnings(status.CertificateBegins ?? end - AssumedLifetime, end, now) == 0)
        {
            return null;
        }

        return Describe(status.Member, end, now);
    }

    public static string Describe(string member, DateTimeOffset end, DateTimeOffset now) => now < end
        ? $"The certificate of {member}, or its CA, expires at {Date(end)}. " +
            "Replace its files before then, or the other members will reject it."
        : $"The certificate of {member}, or its CA, expired at {Date(end)}. " +
            "Replace its files before you restart any member, because new connections are rejected.";

    public static string Date(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
