using System.Runtime.ExceptionServices;
using Microsoft.Extensions.Hosting;

namespace Failover.Leaderships;

/// <summary>Runs a hosted service while this process is the leader, calling its lifecycle methods as a host would.</summary>
internal sealed class HostedLeaderService<TService>(TService service, ForcedStop forcedStop, FailedHost host) : LeaderService
    where TService : class, IHostedService
{
    private readonly IHostedLifecycleService? _lifecycle = service as IHostedLifecycleService;

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        List<Exception> failures = [];
        await TryAsync(() => RunAsync(lost)).ConfigureAwait(false);

        // Stop it even if it failed to start. Unlike after a failed host start, the process keeps running, and so would partly started
        // work.
        await TryStopAsync(forced => _lifecycle?.StoppingAsync(forced)).ConfigureAwait(false);
        await TryStopAsync(StopAsync).ConfigureAwait(false);
        await TryStopAsync(forced => _lifecycle?.StoppedAsync(forced)).ConfigureAwait(false);
        if (failures.Count == 0 && service is BackgroundService { ExecuteTask: { IsFaulted: true } work })
        {
            // BackgroundService.StopAsync discards an exception that its work throws while it stops.
            await TryAsync(() => work).ConfigureAwait(false);
        }

        if (failures is [var only])
        {
            ExceptionDispatchInfo.Throw(only);
        }
        else if (failures.Count > 1)
        {
            throw new AggregateException(failures);
        }

        Task TryStopAsync(Func<CancellationToken, Task?> stop) =>
            TryAsync(() => forcedStop.CallAsync(forced => stop(forced) ?? Task.CompletedTask, ServiceRun.Current!));

        // As in a host, each method is called even if an earlier one threw.
        async Task TryAsync(Func<Task> call)
        {
            try
            {
                await call().ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (lost.IsCancellationRequested || host.IsStopping)
            {
                // The service stopped as requested.
            }
#pragma warning disable CA1031 // Rethrown after the service has been stopped.
            catch (Exception error)
#pragma warning restore CA1031
            {
                failures.Add(error);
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
