using System.Globalization;

namespace Failover.Hosting;

/// <summary>A platform's default stop timeout, after which it kills the process, and the setting that changes it.</summary>
internal sealed record PlatformStopTimeout(string Platform, TimeSpan Default, string Setting)
{
    private static readonly PlatformStopTimeout Kubernetes = new("Kubernetes", TimeSpan.FromSeconds(30), "terminationGracePeriodSeconds");
    private static readonly PlatformStopTimeout Docker = new("Docker", TimeSpan.FromSeconds(10), "stop_grace_period, or --stop-timeout,");
    private static readonly PlatformStopTimeout Systemd = new("systemd", TimeSpan.FromSeconds(90), "TimeoutStopSec");

    /// <summary>
    /// Returns the platform that runs this process, if its default timeout may be too short for the host. A process cannot read the timeout
    /// that is actually configured.
    /// </summary>
    /// <param name="hostTimeout">The value of <c>HostOptions.ShutdownTimeout</c>, which may be infinite.</param>
    /// <param name="environment">Reads an environment variable.</param>
    public static PlatformStopTimeout? FindShort(TimeSpan hostTimeout, Func<string, string?> environment)
    {
        var platform = Detect(environment);
        return hostTimeout == Timeout.InfiniteTimeSpan || hostTimeout >= platform?.Default ? platform : null;
    }

    private static PlatformStopTimeout? Detect(Func<string, string?> environment)
    {
        if (environment("KUBERNETES_SERVICE_HOST") is not null)
        {
            return Kubernetes;
        }

        if (environment("DOTNET_RUNNING_IN_CONTAINER") is not null)
        {
            return Docker;
        }

        // AddSystemd removes NOTIFY_SOCKET before this runs. Child processes inherit SYSTEMD_EXEC_PID, so its value must match.
        return environment("SYSTEMD_EXEC_PID") == Environment.ProcessId.ToString(CultureInfo.InvariantCulture) ? Systemd : null;
    }
}
