using Microsoft.Extensions.Logging;

namespace Failover.AspNetCore;

/// <summary>Log messages of the management API, 5000 to 5099. Event ids are never reused.</summary>
internal static partial class HttpLog
{
    [LoggerMessage(5000, LogLevel.Information,
        "{Actor} ({Method}, {Address}) requested {Verb} of {Target} with key {Key}: {Outcome}, {Message}.")]
    public static partial void Answered(
        this ILogger logger,
        string actor,
        string method,
        string? address,
        string verb,
        string target,
        string key,
        OperatorOutcome outcome,
        string message);

    [LoggerMessage(5001, LogLevel.Warning, "{Actor} ({Method}, {Address}) sent an invalid {Verb} command: {Message}.")]
    public static partial void Malformed(this ILogger logger, string actor, string method, string? address, string verb, string message);

    [LoggerMessage(5002, LogLevel.Warning, "The rejected {Verb} command from {Actor} could not be recorded in the audit trail: {Why}.")]
    public static partial void RefusalNotRecorded(this ILogger logger, string verb, string actor, string why);

    [LoggerMessage(5003, LogLevel.Warning, "{Method} {Route} from {Address} was denied with status {Status}: {Detail}.")]
    public static partial void NotAdmitted(this ILogger logger, string method, string route, string? address, int status, string detail);

    [LoggerMessage(5004, LogLevel.Warning,
        "Development mode is enabled: any local user or process can operate the cluster as 'anonymous'.")]
    public static partial void DevelopmentMode(this ILogger logger);

    [LoggerMessage(5005, LogLevel.Error, "{Method} {Route} failed.")]
    public static partial void Failed(this ILogger logger, Exception error, string method, string route);

    [LoggerMessage(5006, LogLevel.Information,
        "{Actor} ({Method}, {Address}) sent a test alert: {Taken} of {Receivers} receivers accepted it.")]
    public static partial void AlertsTested(
        this ILogger logger, string? actor, string method, string? address, int taken, int receivers);

    [LoggerMessage(5007, LogLevel.Information,
        "{Actor} ({Method}, {Address}) balanced the leaderships with key {Key}: {Moved} of {Moves} handovers completed.")]
    public static partial void Balanced(
        this ILogger logger, string actor, string method, string? address, string key, int moved, int moves);

    [LoggerMessage(5008, LogLevel.Information,
        "{Actor} ({Method}, {Address}) {Action} a balance with key {Key}. Nothing has moved. Planned handovers: {Moves}.")]
    public static partial void BalancePlanned(
        this ILogger logger, string actor, string method, string? address, string action, string key, int moves);

    [LoggerMessage(5020, LogLevel.Information,
        "{Actor} ({Method}, {Address}) requested {Verb} in bulk with key {Key}. Elections: {Elections} in total, {Done} done, " +
        "{Failed} failed, {Denied} denied.")]
    public static partial void BulkExecuted(
        this ILogger logger,
        string actor,
        string method,
        string? address,
        string verb,
        int elections,
        string key,
        int done,
        int failed,
        int denied);
}
