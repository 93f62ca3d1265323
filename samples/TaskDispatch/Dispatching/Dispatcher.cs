using Failover;
using Microsoft.Extensions.Options;
using TaskDispatch.Records;
using TaskDispatch.Store;

namespace TaskDispatch.Dispatching;

/// <summary>Assigns tasks to workers. Runs only on the leader, with a new instance for each term.</summary>
public sealed partial class Dispatcher(
    ITaskStore store,
    ActiveQueue activeQueue,
    MemberRecord record,
    IOptions<TaskDispatchOptions> options,
    TimeProvider time,
    ILogger<Dispatcher> logger) : LeaderService
{
    /// <summary>Dispatches for one term. Public so that it can be run without a cluster.</summary>
    public async Task DispatchAsync(Leadership leadership, CancellationToken lost)
    {
        LogBegan(leadership.Term);
        record.LeadershipBegan(leadership);
        var queue = new DispatchQueue(store, record, options.Value, time, leadership);
        try
        {
            await queue.OpenAsync(lost);
            activeQueue.Current = queue;
            using var timer = new PeriodicTimer(options.Value.DispatchInterval, time);
            while (await timer.WaitForNextTickAsync(lost))
            {
                await queue.RefreshAsync(lost);
            }
        }
        catch (OperationCanceledException) when (lost.IsCancellationRequested)
        {
        }
        catch (LeadershipLostException)
        {
        }
        catch (StaleTermException refusal) when (!leadership.IsHeld)
        {
            LogRefused(refusal.Message);
        }
        finally
        {
            // Any other exception propagates to Failover, which gives up the leadership so that another member can take over.
            activeQueue.Current = null;
            await queue.DisposeAsync();
            record.LeadershipEnded(leadership);
            LogEnded(leadership.Term);
        }
    }

    protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => DispatchAsync(leadership, lost);

    [LoggerMessage(1, LogLevel.Information, "Started dispatching in term {Term}")]
    private partial void LogBegan(long term);

    [LoggerMessage(2, LogLevel.Information, "Stopped dispatching in term {Term}")]
    private partial void LogEnded(long term);

    [LoggerMessage(3, LogLevel.Warning, "{Refusal}")]
    private partial void LogRefused(string refusal);
}
