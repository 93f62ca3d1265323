using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>Log events of <c>failover run</c>: event ids 6000 to 6049.</summary>
internal static partial class RunLog
{
    [LoggerMessage(6000, LogLevel.Information, "Election {Election}: started {Program} as process {ProcessId} in term {Term}.")]
    public static partial void ProgramStarted(this ILogger logger, string election, string program, string processId, long term);

    [LoggerMessage(6001, LogLevel.Information, "Election {Election}: the leadership in term {Term} is ending. The program {Outcome}.")]
    public static partial void ProgramStopped(this ILogger logger, string election, long term, string outcome);

    [LoggerMessage(6002, LogLevel.Warning, "The guardian process has ended. Starting a new one.")]
    public static partial void GuardianExited(this ILogger logger);

    [LoggerMessage(6003, LogLevel.Error, "{Problem} This member cannot run its program, and retries in {Seconds} s.")]
    public static partial void GuardianNotStarted(this ILogger logger, string problem, double seconds);

    [LoggerMessage(6004, LogLevel.Warning, "{Problem}")]
    public static partial void EnvironmentLimited(this ILogger logger, string problem);

    [LoggerMessage(6005, LogLevel.Warning,
        "Election {Election}: the lease was renewed just after the guardian began to stop the program. Restarting it in term {Term}.")]
    public static partial void ProgramRestarting(this ILogger logger, string election, long term);

    [LoggerMessage(6006, LogLevel.Information, "Forwarded signal {Signal} to the program.")]
    public static partial void SignalForwarded(this ILogger logger, int signal);
}
