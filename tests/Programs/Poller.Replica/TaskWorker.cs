using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Poller.Replica;

/// <summary>Runs on every replica, and completes the tasks that the guide's assigner has given to it.</summary>
internal sealed class TaskWorker(ItemStore items) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await items.CompleteAssignedAsync(stoppingToken);
            }
            catch (NpgsqlException)
            {
                // The test has stopped the database.
            }
        }
    }
}
