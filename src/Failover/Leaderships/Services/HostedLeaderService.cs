using Microsoft.Extensions.Hosting;

namespace Failover.Leaderships;

/// <summary>Runs a hosted service while this process is the leader, calling its lifecycle methods as a host would.</summary>
internal sealed class HostedLeaderService<TService>(TService service, ForcedStop forcedStop) : LeaderService
    where TService : class, IHostedService
{
    private readonly IHostedLifecycleService? _lifecycle = service as IHostedLifecycleService;

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var run = ServiceRun.Current!;
        await TryAsync(() => RunAsync(lost)).ConfigureAwait(false);
        if (service is BackgroundService { ExecuteTask: { } work })
        {
            // BackgroundService.StopAsync discards an exception that its work throws while it stops.
            run.BackgroundWork = TryAsync(() => work);
        }

        // Stop it even if it failed to start. Unlike after a failed host start, the process keeps running, and so would partly started
        // work.
        await TryStopAsync(forced => _lifecycle?.StoppingAsync(forced)).ConfigureAwait(false);
        await TryStopAsync(StopAsync).ConfigureAwait(false);
        await TryStopAsync(forced => _lifecycle?.StoppedAsync(forced)).ConfigureAwait(false);
        if (service is BackgroundService { ExecuteTask.IsCompleted: true })
        {
            await run.BackgroundWork.ConfigureAwait(false);
        }

        Task TryStopAsync(Func<CancellationToken, Task?> stop) =>
            TryAsync(() => forcedStop.CallAsync(forced => stop(forced) ?? Task.CompletedTask, run));

        // As in a host, each method is called even if an earlier one threw.
        async Task TryAsync(Func<Task> call)
        {
            try
            {
                await call().ConfigureAwait(false);
            }
#pragma warning disable CA1031 // The failure action follows once the service has been stopped.
            catch (Exception error)
#pragma warning restore CA1031
            {
                run.Errors.Record(error);
            }
        }
    }

    private async Task StopAsync(CancellationToken forced)
    {
        try
        {
            await (service.StopAsync(forced) ?? Task.CompletedTask).ConfigureAwait(false);
        }
        finally
        {
            // A BackgroundService returns as soon as the token is cancelled, but its work must still count as running.
            if (forced.IsCancellationRequested && service is BackgroundService { ExecuteTask: { } work })
            {
                await work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task RunAsync(CancellationToken lost)
    {
        await ((_lifecycle?.StartingAsync(lost) ?? Task.CompletedTask).ConfigureAwait(false));
        lost.ThrowIfCancellationRequested();
        await service.StartAsync(lost).ConfigureAwait(false);
        lost.ThrowIfCancellationRequested();
        await ((_lifecycle?.StartedAsync(lost) ?? Task.CompletedTask).ConfigureAwait(false));

        var untilLost = Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        var ended = await Task.WhenAny((service as BackgroundService)?.ExecuteTask ?? untilLost, untilLost).ConfigureAwait(false);
        if (ended != untilLost)
        {
            await ended.ConfigureAwait(false); // Propagate a failure, so it is handled as for any leader service.

            // As in a host, a service outlives its ExecuteAsync, which may only have subscribed to a queue.
            await untilLost.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
