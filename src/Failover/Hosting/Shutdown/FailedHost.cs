using Microsoft.Extensions.Hosting;

namespace Failover.Hosting;

/// <summary>
/// Stops a host that cannot go on so that whatever watches over its process starts it again. systemd, Docker and Kubernetes look at the exit
/// code. Windows does not: there a service has failed when its process ends without having reported that the service stopped.
/// </summary>
internal sealed class FailedHost(IProcessTerminator terminator, IHostLifetime? platform = null, IHostApplicationLifetime? lifetime = null)
{
    private const int ExitCode = 1;

    /// <summary>How long logs have to write what they still hold.</summary>
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(1);

    /// <summary>Whether there is a host to stop.</summary>
    public bool CanStop => lifetime is not null;

    // Of a package that this one does not need: Microsoft.Extensions.Hosting.WindowsServices.
    private bool IsWindowsService
    {
        get
        {
            var type = platform?.GetType();
            while (type is not null && type.Name != "WindowsServiceLifetime")
            {
                type = type.BaseType;
            }

            return type is not null;
        }
    }

    /// <summary>Stops the host in its usual order.</summary>
    /// <param name="reason">Why, for the log of a Windows service.</param>
    public void Stop(string reason)
    {
        if (lifetime is null)
        {
            // Such as a member that only warms up: the exit code is the application's.
            return;
        }

        if (Environment.ExitCode == 0)
        {
            Environment.ExitCode = ExitCode;
        }

        if (IsWindowsService)
        {
            // Every service of the host has stopped by then, and the platform is told next.
            lifetime.ApplicationStopped.Register(() => terminator.Terminate(
                $"{reason} The process ends before Windows hears that the service stopped, so that its recovery actions apply.", LastWords));
        }

        lifetime.StopApplication();
    }
}
