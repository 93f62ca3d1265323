using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Stops a member of a <see cref="WarmUpCluster"/> from within a host. A process runs .NET's shutdown code only once, so it would otherwise
/// always be JIT-compiled during a handover. This host reads no configuration and handles no signals.
/// </summary>
internal sealed class WarmUpHost(FailoverHostedService member) : IHostedLifecycleService, IHostLifetime
{
    /// <summary>Starts a host, stops it as a signal would, and returns when the member has left.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ApplicationName = "Failover.WarmUp" });
        builder.Services.AddSingleton<IHostLifetime>(this).AddSingleton<IHostedService>(this);
        using var host = builder.Build();
        await host.StartAsync(cancellationToken).ConfigureAwait(false);
        var stopped = host.WaitForShutdownAsync(cancellationToken);
#pragma warning disable CA1848 // The console lifetime logs this way on a signal, which may be the first such call in the process.
        host.Services.GetRequiredService<ILogger<WarmUpHost>>().LogInformation("Stopping.");
#pragma warning restore CA1848
        host.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await stopped.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => member.StoppingAsync(cancellationToken);

    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
