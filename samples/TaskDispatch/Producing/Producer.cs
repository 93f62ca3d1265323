using System.Data.Common;
using Microsoft.Extensions.Options;
using TaskDispatch.Records;
using TaskDispatch.Store;

namespace TaskDispatch.Producing;

/// <summary>Enqueues tasks at a steady rate on every member. It writes directly to the store, so it needs no leader.</summary>
public sealed partial class Producer(
    ITaskStore store, MemberRecord record, IOptions<TaskDispatchOptions> options, TimeProvider time, ILogger<Producer> logger)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value.TasksPerSecond == 0)
        {
            return;
        }

        try
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1 / options.Value.TasksPerSecond), time);
            for (var number = 1L; await timer.WaitForNextTickAsync(stoppingToken); number++)
            {
                // The process name keeps keys unique across restarts.
                var key = $"{record.Process}/{number}";
                await EnqueueAsync(new NewTask(key, $"payload of {key}", options.Value.Rounds), stoppingToken);
                record.Enqueued(key);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
        }
    }

    /// <summary>Retries with the same key until the store acknowledges the task.</summary>
    private async Task EnqueueAsync(NewTask task, CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await store.EnqueueAsync(task, stopping);
                return;
            }
            catch (DbException error)
            {
                LogRetry(task.ClientKey, error.Message);
                await Task.Delay(options.Value.RetryDelay, time, stopping);
            }
        }
    }

    [LoggerMessage(1, LogLevel.Warning, "Failed to enqueue {ClientKey}, retrying: {Reason}")]
    private partial void LogRetry(string clientKey, string reason);
}
