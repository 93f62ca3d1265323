using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>The log messages about this member's certificates: event ids 3050 to 3059.</summary>
internal static partial class CertificateLog
{
    [LoggerMessage(3050, LogLevel.Information, "New connections use the certificate {Subject}, valid until {NotAfter:u}.")]
    public static partial void CertificatesChanged(this ILogger logger, string subject, DateTime notAfter);

    [LoggerMessage(3051, LogLevel.Warning,
        "The certificates cannot be reloaded, so the previous ones remain in use (expiry: {NotAfter:u}). {Problem}")]
    public static partial void CertificatesUnusable(this ILogger logger, DateTime notAfter, string problem);

    [LoggerMessage(3052, LogLevel.Warning,
        "The certificate {Subject}, or its CA, has {Days:0.#} days left (expiry: {NotAfter:u}). Other members reject an expired one. " +
        "Replace the files, including any CA that expires then; no restart is needed.")]
    public static partial void CertificateExpires(this ILogger logger, string subject, DateTime notAfter, double days);
}
