using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace Failover.Cli.Running;

/// <summary>Makes SIGHUP, which a closing terminal sends, stop the host as gracefully as SIGTERM does.</summary>
internal sealed class HangupHandler(IHostApplicationLifetime lifetime) : IHostedService, IDisposable
{
    private readonly PosixSignalRegistration _registration = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
    {
        signal.Cancel = true;
        lifetime.StopApplication();
    });

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _registration.Dispose();
}
