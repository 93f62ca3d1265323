using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>
/// Makes SIGHUP, which a closing terminal sends, stop the host as gracefully as SIGTERM does, and forwards the user-defined signals.
/// </summary>
internal sealed class SignalHandlers(IHostApplicationLifetime lifetime, GuardianKeeper guardians, ILogger<GuardianKeeper> logger)
    : IHostedService, IDisposable
{
    private readonly PosixSignalRegistration[] _registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true;
            lifetime.StopApplication();
        }),
        .. UnixSignals.HandleForwarded(signal => guardians.ForwardAsync(signal).Discard(logger)),
    ];

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        foreach (var registration in _registrations)
        {
            registration.Dispose();
        }
    }
}
