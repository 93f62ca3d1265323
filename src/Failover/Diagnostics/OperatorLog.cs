using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// Log events of promotion requests, operators and the audit trail. Event ids 1500 to 1599, which never change their meaning.
/// </summary>
internal static partial class OperatorLog
{
    [LoggerMessage(EventId = 1500, Message =
        "Election {Election}: request {Request} to promote {Candidate} in term {Term} awaits approval ({Approvals} needed): {Why}.")]
    public static partial void RequestOpened(
        this ILogger logger, LogLevel level, string election, long request, string candidate, long term, int approvals, string why);

    [LoggerMessage(EventId = 1501, Message =
        "Election {Election}: promotion request {Request} was revised (revision {Revision}) and now proposes {Candidate}.")]
    public static partial void RequestRevised(
        this ILogger logger, LogLevel level, string election, long request, int revision, string candidate);

    [LoggerMessage(EventId = 1502, Message =
        "Election {Election}: promotion request {Request}, revision {Revision}, has {Given} of {Needed} approvals.")]
    public static partial void RequestApproved(
        this ILogger logger, LogLevel level, string election, long request, int revision, int given, int needed);

    [LoggerMessage(EventId = 1503, Message =
        "Election {Election}: promotion request {Request} was not decided in time, and there is no leader. It stays open.")]
    public static partial void RequestEscalated(this ILogger logger, LogLevel level, string election, long request);

    [LoggerMessage(EventId = 1504, Message = "Election {Election}: promotion request {Request} was closed ({How}).")]
    public static partial void RequestClosed(this ILogger logger, LogLevel level, string election, long request, string how);

    [LoggerMessage(EventId = 1505, Message =
        "Election {Election}: promotion request {Request} was not decided in time. The election's policy now promotes {Candidate}.")]
    public static partial void RequestTimedOut(this ILogger logger, LogLevel level, string election, long request, string candidate);

    [LoggerMessage(1506, LogLevel.Warning, "Other promotion requests that {Step}: {Count}. 'failover requests' lists the open ones.")]
    public static partial void ManyRequestsChanged(this ILogger logger, int count, string step);

    [LoggerMessage(EventId = 1510, Message = "Election {Election}: {Actor} set the policy to {Policy} ({Reason}).")]
    public static partial void PolicySet(this ILogger logger, LogLevel level, string election, string actor, string policy, string reason);

    [LoggerMessage(EventId = 1511, Message =
        "Election {Election}: this member is configured with the policy {Configured}, but the cluster uses {Replicated}. {Why}.")]
    public static partial void PolicyDiffers(
        this ILogger logger, LogLevel level, string election, string configured, string replicated, string why);

    [LoggerMessage(
        1512,
        LogLevel.Error,
        "Election {Election}: the promotion policy {Policy} failed: {Problem}. Run 'failover status' to see whether an operator must " +
        "decide. Further failures of this policy are not logged for a minute.")]
    public static partial void PolicyFailed(this ILogger logger, Exception? error, string election, string policy, string problem);

    [LoggerMessage(1513, LogLevel.Warning,
        "The cluster's policy differs from this member's configuration in {Count} more of its elections. Enable Debug logging to list " +
        "them.")]
    public static partial void ManyPoliciesDiffer(this ILogger logger, int count);

    [LoggerMessage(1520, LogLevel.Error, "The audit sink {Sink} failed; its records are kept and will be retried in {Seconds:0.#} s.")]
    public static partial void AuditSinkFailed(this ILogger logger, Exception error, string sink, double seconds);

    [LoggerMessage(1521, LogLevel.Error,
        "The audit sink {Sink} is missing records {First} to {Last}: this member was offline, or the sink lagged, for longer than " +
        "records are retained.")]
    public static partial void AuditGap(this ILogger logger, string sink, long first, long last);

    [LoggerMessage(1522, LogLevel.Warning,
        "The audit sink {Sink} ends with record {Last} of another history, because the cluster was reinitialized or recovered. The " +
        "current history's records are appended, so record numbers repeat.")]
    public static partial void AuditHistoryChanged(this ILogger logger, string sink, long last);

    [LoggerMessage(EventId = 1540, Message = "Election {Election} was removed by {Actor} ({Reason}).")]
    public static partial void ElectionRemoved(this ILogger logger, LogLevel level, string election, string actor, string reason);

    [LoggerMessage(1541, LogLevel.Information,
        "The cluster now uses data format {Format}. Releases that do not support it can no longer join, or open the data directories.")]
    public static partial void FormatRaised(this ILogger logger, int format);
}
