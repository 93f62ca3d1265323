using Failover.Leases;
using Microsoft.Extensions.Hosting;

namespace Failover.Leaderships;

/// <summary>
/// Stops a failed host in a way that makes its supervisor restart it. systemd, Docker and Kubernetes check the exit code. Windows instead
/// treats a service as failed if its process exits without reporting that the service stopped.
/// </summary>
internal sealed class FailedHost(
    IProcessTerminator terminator, LeaseWatchdog watchdog, IHostLifetime? platform = null, IHostApplicationLifetime? lifetime = null)
{
    private const int ExitCode = 1;

    /// <summary>How long loggers get to flush before the process is terminated.</summary>
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(1);

    private bool _isStopRequested;

    /// <summary>Whether there is a host to stop.</summary>
    public bool CanStop => lifetime is not null;

    /// <summary>Whether the host has been asked to stop, for any reason.</summary>
    public bool IsStopping => Stopping.IsCancellationRequested;

    /// <summary>The host's <c>ApplicationStopping</c> token. A callback of the application can delay any other callback on it.</summary>
    public CancellationToken Stopping { get; } = lifetime?.ApplicationStopping ?? CancellationToken.None;

    // Matched by name to avoid a dependency on Microsoft.Extensions.Hosting.WindowsServices.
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

    /// <summary>Requests a graceful stop of the host, without waiting. The reason is logged if the process is a Windows service.</summary>
    public void Stop(string reason)
    {
        if (lifetime is null)
        {
            // There is no host (for example, during warm-up), so leave the exit code to the application.
            return;
        }

        if (Environment.ExitCode == 0)
        {
            Environment.ExitCode = ExitCode;
        }

        // If a callback blocks the first request, each further one would block another thread.
        if (Interlocked.Exchange(ref _isStopRequested, true))
        {
            return;
        }

        if (IsWindowsService)
        {
            // At this point every hosted service has stopped, but Windows has not been notified yet.
            lifetime.ApplicationStopped.Register(() => terminator.Terminate(
                $"{reason} Terminating the process without reporting a clean stop, so that Windows runs the service's recovery actions.",
                FlushTimeout));
        }

        // The callbacks of ApplicationStopping are application code, and may wait for the caller.
        watchdog.PostCancellation(() => StopApplication(lifetime));
    }

    /// <summary>Cancels <see cref="Stopping"/> without marking the host as failed. Does not wait for the token's callbacks.</summary>
    public void AnnounceStop()
    {
        if (lifetime is null || IsStopping)
        {
            return;
        }

        var hasReturned = false;
        watchdog.PostCancellation(() =>
        {
            StopApplication(lifetime);
            Volatile.Write(ref hasReturned, true);
        });

        // Polls, because a callback on the token could be queued behind one that blocks. A fake lifetime may never cancel it.
        SpinWait.SpinUntil(() => IsStopping || Volatile.Read(ref hasReturned));
    }

    private static void StopApplication(IHostApplicationLifetime lifetime)
    {
        try
        {
            lifetime.StopApplication();
        }
#pragma warning disable CA1031 // The host logs a callback's exception after all callbacks have run, and its logger may throw anything.
        catch (Exception)
#pragma warning restore CA1031
        {
        }
    }
}
