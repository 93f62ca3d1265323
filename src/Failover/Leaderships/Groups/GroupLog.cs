using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Log events of election groups and their key sources: event ids 1440 to 1449.</summary>
internal static partial class GroupLog
{
    [LoggerMessage(1440, LogLevel.Error,
        "Group {Group}: key source {Source} failed (consecutive failures: {Failures}). This member keeps its keys ({Count}), and " +
        "retries in {Seconds:0.#} s.")]
    public static partial void KeySourceFailed(
        this ILogger logger, Exception error, string group, string source, int failures, int count, double seconds);

    [LoggerMessage(1441, LogLevel.Error,
        "Group {Group}: key source {Source} has not returned, although its read was cancelled after {Seconds:0.###} s. This member " +
        "keeps its keys ({Count}) until the call ends. Make GetKeysAsync observe its cancellation token.")]
    public static partial void KeySourceHung(this ILogger logger, string group, string source, double seconds, int count);

    [LoggerMessage(1442, LogLevel.Information, "Group {Group}: key source {Source} has recovered. Keys: {Count}.")]
    public static partial void KeySourceRecovered(this ILogger logger, string group, string source, int count);

    [LoggerMessage(1443, LogLevel.Warning,
        "Group {Group}: key source {Source} returned invalid keys, which are skipped: {Keys}. A key must be valid Unicode text of 1 to " +
        "1,024 characters.")]
    public static partial void InvalidKeysSkipped(this ILogger logger, string group, string source, string keys);

    [LoggerMessage(1444, LogLevel.Warning,
        "Group {Group}: key source {Source} dropped {Dropped} of {Previous} keys in one read, and this member leaves their elections. " +
        "If the list was unavailable, the source must throw an exception instead of returning a part of it.")]
    public static partial void MostKeysDropped(this ILogger logger, string group, string source, int dropped, int previous);

    [LoggerMessage(1445, LogLevel.Warning,
        "Election {Election}: JoinAsync was cancelled, but this member remains a candidate and may lead. Call LeaveAsync to undo the " +
        "join, for example in a finally block.")]
    public static partial void CancelledJoinRemains(this ILogger logger, string election);
}
