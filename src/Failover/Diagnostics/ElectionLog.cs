using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events of elections, handlers and the host. Event ids 1000 to 1999, which never change their meaning.</summary>
internal static partial class ElectionLog
{
    [LoggerMessage(EventId = 1000, Message = "Election {Election}: this member leads in term {Term}.")]
    public static partial void Elected(this ILogger logger, LogLevel level, string election, long term);

    [LoggerMessage(EventId = 1001, Message = "Election {Election}: this member no longer leads in term {Term} ({Reason}).")]
    public static partial void Revoked(this ILogger logger, LogLevel level, string election, long term, string? reason);

    [LoggerMessage(EventId = 1002, Message = "Election {Election}: {Leader} leads in term {Term}.")]
    public static partial void LeaderChanged(this ILogger logger, LogLevel level, string election, string leader, long term);

    [LoggerMessage(EventId = 1003, Message =
        "Election {Election}: there is no leader after term {Term}. The last leader was {Member} ({Cause}{Detail}).")]
    public static partial void BecameVacant(
        this ILogger logger, LogLevel level, string election, long term, string member, VacancyCause cause, string detail);

    [LoggerMessage(EventId = 1006, Message = "{Count} elections have no leader. The last leader was {Members} ({Causes}).")]
    public static partial void ManyBecameVacant(this ILogger logger, LogLevel level, int count, string members, string causes);

    [LoggerMessage(EventId = 1020, Message =
        "{Count} elections have a new leader: {Leaders}. The previous leader was {PreviousLeaders} ({Causes}), and there was no leader " +
        "for {Bound} {VacancyMilliseconds:0} ms.")]
    public static partial void ManyFailedOver(
        this ILogger logger, LogLevel level, int count, string leaders, string previousLeaders, string causes, string bound,
        double vacancyMilliseconds);

    [LoggerMessage(EventId = 1021, Message = "{Count} elections have a leader: {Leaders}.")]
    public static partial void ManyHaveLeaders(this ILogger logger, LogLevel level, int count, string leaders);

    [LoggerMessage(EventId = 1022, Message = "This member became the leader of {Count} elections ({Elections}).")]
    public static partial void ManyElected(this ILogger logger, LogLevel level, int count, string elections);

    [LoggerMessage(EventId = 1023, Message = "This member no longer leads {Count} elections ({Elections}): {Reasons}.")]
    public static partial void ManyRevoked(this ILogger logger, LogLevel level, int count, string elections, string reasons);

    [LoggerMessage(1004, LogLevel.Debug,
        "Election {Election}: this member was requested to release its leadership in term {Term}: {Reason}.")]
    public static partial void ReleaseRequested(this ILogger logger, string election, long term, string reason);

    [LoggerMessage(1005, LogLevel.Debug,
        "Election {Election}: the leadership in term {Term} is released; its leader services have ended.")]
    public static partial void Released(this ILogger logger, string election, long term);

    [LoggerMessage(1100, LogLevel.Error,
        "Election {Election}: {Handler}.{Method} threw an exception. The next event is delivered as usual.")]
    public static partial void HandlerFailed(this ILogger logger, Exception error, string election, string handler, string method);

    [LoggerMessage(1101, LogLevel.Warning,
        "Election {Election}: {Handler}.{Method} took {Seconds:0.0} s and delayed its own later events (waiting: {Waiting}).")]
    public static partial void HandlerSlow(
        this ILogger logger, string election, string handler, string method, double seconds, int waiting);

    [LoggerMessage(1102, LogLevel.Warning,
        "Election {Election}: {Handler} did not finish while the host stopped; {Waiting} events were dropped.")]
    public static partial void HandlerAbandoned(this ILogger logger, string election, string handler, int waiting);

    [LoggerMessage(1103, LogLevel.Error, "A leadership handler could not be disposed of.")]
    public static partial void HandlerDisposalFailed(this ILogger logger, Exception error);

    [LoggerMessage(1300, LogLevel.Warning,
        "This member is unhealthy: {Reason}. It releases its leaderships unless it recovers within {GraceSeconds:0.0} s.")]
    public static partial void BecameUnhealthy(this ILogger logger, string reason, double graceSeconds);

    [LoggerMessage(1301, LogLevel.Error,
        "This member has been unhealthy for {Seconds:0.0} s and is not a candidate until it recovers: {Reason}.")]
    public static partial void StayedUnhealthy(this ILogger logger, double seconds, string reason);

    [LoggerMessage(1302, LogLevel.Information, "This member is now healthy.")]
    public static partial void HealthyAgain(this ILogger logger);

    [LoggerMessage(1303, LogLevel.Warning,
        "Election {Election}: {Handler}.{Method} has not returned after {Seconds:0.0} s. Later events are queued (waiting: {Waiting}).")]
    public static partial void HandlerHung(
        this ILogger logger, string election, string handler, string method, double seconds, int waiting);

    [LoggerMessage(1304, LogLevel.Warning, "UseHealthChecks: the tag '{Tag}' selects no health check, so it causes no failover. {Hint}")]
    public static partial void HealthTagSelectsNothing(this ILogger logger, string tag, string hint);

    [LoggerMessage(1305, LogLevel.Information, "This member is starting, and its health checks have not passed yet: {Reason}.")]
    public static partial void NotHealthyYet(this ILogger logger, string reason);

    [LoggerMessage(1306, LogLevel.Information,
        "Election {Election} needs a leader, so this member becomes eligible before its health checks have passed.")]
    public static partial void EligibleBeforeHealthy(this ILogger logger, string election);

    [LoggerMessage(1400, LogLevel.Information, "Failover is stopping. Leaderships to hand over first: {Count}.")]
    public static partial void Stopping(this ILogger logger, int count);

    [LoggerMessage(1401, LogLevel.Critical,
        "Failover is stopping, but leader services of {Elections} are still running after {Seconds:0.0} s: {Services}. Make ExecuteAsync " +
        "observe its cancellation token. The leaderships are not released, but end when this process exits or its lease expires. If " +
        "the process takes longer than a lease to exit, a successor starts while these services are still running. If " +
        "the services need longer, raise ShutdownHandOverTimeout, which is capped at four fifths of the {HostSeconds:0.0} s that the " +
        "host allows for all its services to stop (HostOptions.ShutdownTimeout).")]
    public static partial void StopTimedOut(this ILogger logger, string elections, double seconds, string services, double hostSeconds);

    [LoggerMessage(1402, LogLevel.Error, "A callback registered with a leadership's cancellation token threw an exception.")]
    public static partial void TokenCallbackFailed(this ILogger logger, Exception error);

    [LoggerMessage(1403, LogLevel.Error, "The lease watchdog or one of its callbacks threw an exception, so this member fails.")]
    public static partial void WatchdogCallbackFailed(this ILogger logger, Exception error);

    [LoggerMessage(1404, LogLevel.Warning, "{Advice}")]
    public static partial void ConfigurationAdvice(this ILogger logger, string advice);

    [LoggerMessage(1410, LogLevel.Information, "This member will not lead {Elections}, because the Candidate setting is false.")]
    public static partial void NotACandidate(this ILogger logger, string elections);

    [LoggerMessage(1411, LogLevel.Warning,
        "{Service} is registered as an ordinary service, so it never runs. Register it with AddLeaderService for an election.")]
    public static partial void LeaderServiceUnused(this ILogger logger, string service);

    [LoggerMessage(1430, LogLevel.Warning,
        "{Service} is registered as an ordinary service, so Failover never calls it. Register it with {Call}.")]
    public static partial void ServiceNeverCalled(this ILogger logger, string service, string call);

    [LoggerMessage(1406, LogLevel.Warning,
        "This process already has a host without Failover settings, so this host forms a separate cluster and both hosts lead. It keeps " +
        "its data in {Directory} until it stops. This is intended for tests. In production, configure Failover:Members, or call " +
        "AddFailover in one host only.")]
    public static partial void LeadsBesideAnother(this ILogger logger, string directory);

    [LoggerMessage(1407, LogLevel.Information,
        "This host may take {HostTimeout} to stop (HostOptions.ShutdownTimeout), but {Platform} kills it after {Seconds} s unless " +
        "{Setting} is set higher. A leader that is killed cannot hand over.")]
    public static partial void PlatformMayBeShort(this ILogger logger, string hostTimeout, string platform, double seconds, string setting);

    [LoggerMessage(1408, LogLevel.Warning, "{Problem}")]
    public static partial void NeverStarts(this ILogger logger, string problem);

    [LoggerMessage(1409, LogLevel.Information,
        "The {What} is still in use by {Owner}. Waiting up to {Seconds:0} s for that process to exit, in case this process is replacing " +
        "it.")]
    public static partial void WaitsForEarlierProcess(this ILogger logger, string what, string owner, double seconds);

    [LoggerMessage(1405, LogLevel.Warning,
        "A caller has been waiting for {What} for {Seconds:0} s, and the host has not started yet. If startup depends on that " +
        "caller, this is a deadlock: {WayOut}")]
    public static partial void StartIsHeldUp(this ILogger logger, string what, double seconds, string wayOut);
}
