using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Log events of leader services: event ids 1200 to 1299, and 1450 to 1459.</summary>
internal static partial class LeaderServiceLog
{
    [LoggerMessage(1200, LogLevel.Debug, "Election {Election}: leader service {Service} starts in term {Term}.")]
    public static partial void ServiceStarting(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1201, LogLevel.Debug, "Election {Election}: leader service {Service} ended in term {Term}.")]
    public static partial void ServiceEnded(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1202, LogLevel.Error, "Election {Election}: leader service {Service} failed in term {Term}; action: {Action}.")]
    public static partial void ServiceFailed(
        this ILogger logger, Exception error, string election, string service, long term, ServiceFailureAction action);

    [LoggerMessage(1203, LogLevel.Warning,
        "Election {Election}: leader service {Service} threw an exception while stopping in term {Term}.")]
    public static partial void ServiceFailedWhileStopping(
        this ILogger logger, Exception error, string election, string service, long term);

    [LoggerMessage(1204, LogLevel.Information, "Election {Election}: leader service {Service} will restart in {Seconds:0.0} s.")]
    public static partial void ServiceRestarting(this ILogger logger, string election, string service, double seconds);

    [LoggerMessage(1205, LogLevel.Critical,
        "Election {Election}: leader service {Service} has not stopped {Seconds:0.0} s after its cancellation or failure in term {Term}. " +
        "{Consequence} Make ExecuteAsync, a round's RunAsync or a hosted service's StopAsync observe its cancellation token, or raise " +
        "StopTimeout if it needs longer.")]
    public static partial void ServiceStuck(
        this ILogger logger, string election, string service, double seconds, long term, string consequence);

    [LoggerMessage(1206, LogLevel.Warning,
        "Election {Election}: leader service {Service} of term {Term}, which was reported as stuck, has ended.")]
    public static partial void StuckServiceEnded(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1207, LogLevel.Critical, "{Message}")]
    public static partial void Terminating(this ILogger logger, string message);

    [LoggerMessage(1208, LogLevel.Debug,
        "Election {Election}: leader service {Service} of term {Term} is waiting for its run from an earlier term to end.")]
    public static partial void ServiceWaitsForEarlierRun(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1209, LogLevel.Error, "Election {Election}: leader service {Service} could not be disposed of after term {Term}.")]
    public static partial void ServiceDisposalFailed(
        this ILogger logger, Exception error, string election, string service, long term);

    [LoggerMessage(1210, LogLevel.Warning,
        "Election {Election}: leader service {Service} returned immediately, and this member remains the leader without it in term " +
        "{Term}. ExecuteAsync must await its work until that work ends. Use an ILeadershipHandler for one-time actions.")]
    public static partial void ServiceReturnedAtOnce(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1211, LogLevel.Error,
        "{Call}: {Service} will fail whenever this member leads, because no service of type {Missing} is registered. Register one.")]
    public static partial void ServiceLacksDependency(this ILogger logger, string call, string service, string missing);

    [LoggerMessage(1212, LogLevel.Warning,
        "Election {Election}: hosted service {Service} was still stopping after term {Term} ended, or StopTimeout after it failed, so " +
        "its stop token was cancelled. Work that it leaves running can overlap the next run, even in this process. Make that work " +
        "observe a cancellation token, or set StuckServiceAction to TerminateProcess.")]
    public static partial void ServiceStopForced(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1213, LogLevel.Critical,
        "Election {Election}: stopping the host, because leader service {Service} is stuck in term {Term}, and {Reason}.")]
    public static partial void StuckServiceStopsHost(this ILogger logger, string election, string service, long term, string reason);

    [LoggerMessage(1214, LogLevel.Warning,
        "Election {Election}: hosted service {Service} of term {Term} was stopped and disposed of, but its ExecuteAsync is still " +
        "running, and can overlap the next run. Make ExecuteAsync observe its cancellation token, and StopAsync await base.StopAsync.")]
    public static partial void BackgroundWorkAbandoned(this ILogger logger, string election, string service, long term);

    [LoggerMessage(1215, LogLevel.Error,
        "Election {Election}: resigning term {Term}, because its work completed no round and Leadership.ReportProgress was not called " +
        "within ProgressTimeout: {Reason}")]
    public static partial void ProgressMissed(this ILogger logger, string election, long term, string reason);

    [LoggerMessage(1216, LogLevel.Error,
        "As in election {Election}, the work made no progress within ProgressTimeout in other elections ({Count}): {Elections}.")]
    public static partial void MissesCounted(this ILogger logger, string election, int count, string elections);

    [LoggerMessage(1217, LogLevel.Error,
        "Election {Election}: resigning term {Term}, because the host has not begun to shut down {Seconds:0.#} s after leader service " +
        "{Service} failed with the action StopHost. Make sure that no ApplicationStopping callback blocks, and that Main awaits RunAsync " +
        "or WaitForShutdownAsync.")]
    public static partial void HostDidNotStop(this ILogger logger, string election, long term, double seconds, string service);

    [LoggerMessage(1450, LogLevel.Warning,
        "{Call}: {Service} injects ILeaderElection without a name, which is not the election that it runs in. For its own election, " +
        "call leadership.GetLeaderElection(). For another one, inject [FromKeyedServices(\"{Other}\")] ILeaderElection.")]
    public static partial void ServiceInjectsOtherElection(this ILogger logger, string call, string service, string other);

    [LoggerMessage(1451, LogLevel.Error,
        "{Source} threw the same {ExceptionType} as in election {Election} in other elections ({Count}): {Elections}.")]
    public static partial void ExceptionsCounted(
        this ILogger logger, string source, string exceptionType, string election, int count, string elections);

    [LoggerMessage(1452, LogLevel.Debug, "Election {Election}: {Source} threw an exception that was just logged for another election.")]
    public static partial void ExceptionRepeated(this ILogger logger, Exception error, string election, string source);

    [LoggerMessage(1453, LogLevel.Warning,
        "Election {Election}: a round of {Service} failed in term {Term}, and is retried for up to {Seconds:0.###} s.")]
    public static partial void RoundFailed(
        this ILogger logger, Exception error, string election, string service, long term, double seconds);

    [LoggerMessage(1454, LogLevel.Warning,
        "Rounds of {Service} threw the same {ExceptionType} as in election {Election}, and were retried, in other elections ({Count}): " +
        "{Elections}.")]
    public static partial void RoundFailuresCounted(
        this ILogger logger, string service, string exceptionType, string election, int count, string elections);

    [LoggerMessage(1455, LogLevel.Warning,
        "{Call}: {Service} is also registered as a singleton, by {Registration}, so it is not disposed of or created again for each " +
        "{Period}. It may keep working on a standby, or fail to work a second time. Remove that registration or make it scoped, and " +
        "move any shared state to a separate singleton.")]
    public static partial void ServiceIsSingleton(this ILogger logger, string call, string service, string registration, string period);
}
