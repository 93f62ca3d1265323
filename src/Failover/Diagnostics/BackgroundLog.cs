using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events of <see cref="SupervisedLoop"/>. Event ids 1420 to 1429 never change their meaning.</summary>
internal static partial class BackgroundLog
{
    [LoggerMessage(1420, LogLevel.Error, "The background service '{Service}' failed. Retrying in {Seconds:0.#} s.")]
    public static partial void BackgroundServiceFailed(this ILogger logger, Exception error, string service, double seconds);

    [LoggerMessage(1421, LogLevel.Warning, "The background service '{Service}' has been waiting for one call for {Seconds:0.#} s.")]
    public static partial void BackgroundServiceHung(this ILogger logger, string service, double seconds);

    [LoggerMessage(1422, LogLevel.Warning,
        "The background service '{Service}' did not stop within {Seconds:0.#} s of its cancellation. The shutdown continues without it.")]
    public static partial void BackgroundServiceAbandoned(this ILogger logger, string service, double seconds);
}
