using Microsoft.Extensions.Hosting.WindowsServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.EventLog;

namespace Failover.Cli.Serving;

/// <summary>Writes fatal errors to the Windows Application log, because a service has no standard error.</summary>
internal static partial class WindowsServiceErrors
{
    /// <summary>Logs the error if this process is a Windows service.</summary>
    public static void Report(string error)
    {
        if (OperatingSystem.IsWindows() && WindowsServiceHelpers.IsWindowsService())
        {
            // The default source, ".NET Runtime", needs no registration, for which a service account lacks the right.
            using var provider = new EventLogLoggerProvider();
            Report(provider, error);
        }
    }

    /// <summary>Logs the error. A full event log throws, which must not replace the error or its exit code.</summary>
    public static void Report(ILoggerProvider provider, string error)
    {
        using var factory = new LoggerFactory([provider]);
        var logger = new GuardedLogger(factory, "Failover.Cli");
        LogFailure(logger, error);
    }

    [LoggerMessage(2500, LogLevel.Critical, "failover serve cannot run: {Error}")]
    private static partial void LogFailure(ILogger logger, string error);
}
