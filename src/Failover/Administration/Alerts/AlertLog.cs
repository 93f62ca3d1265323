using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Log messages for alerts. Event ids 1530 to 1539 and 1570 to 1579 never change their meaning.</summary>
internal static partial class AlertLog
{
    [LoggerMessage(1530, LogLevel.Information, "{Receiver} accepted an alert: {Text}")]
    public static partial void AlertTold(this ILogger logger, string receiver, string text);

    [LoggerMessage(1531, LogLevel.Warning, "{Receiver} did not accept an alert: {Problem}. Retrying in {Seconds} s.")]
    public static partial void AlertDelayed(this ILogger logger, string receiver, string problem, double seconds);

    [LoggerMessage(1532, LogLevel.Error,
        "{Receiver} did not accept an alert: {Problem}. The alert is sent again only if its problem lasts: {Text}")]
    public static partial void AlertLost(this ILogger logger, string receiver, string problem, string text);

    [LoggerMessage(1533, LogLevel.Warning,
        "{Receiver} failed its startup check and may not receive alerts: {Problem}. Fix it, then run 'failover alerts test'.")]
    public static partial void AlertsWouldBeLost(this ILogger logger, string receiver, string problem);

    [LoggerMessage(1570, LogLevel.Warning, "{Receiver} has not accepted {Count} alerts, which are dropped because this member stops.")]
    public static partial void AlertsNotDelivered(this ILogger logger, string receiver, int count);
}
