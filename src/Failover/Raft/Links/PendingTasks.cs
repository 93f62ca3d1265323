using System.Collections.Concurrent;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>The background tasks that must end before their owner closes. Their failures are logged. Thread-safe.</summary>
internal sealed class PendingTasks(ILogger logger)
{
    private readonly ConcurrentDictionary<Task, bool> _tasks = new();

    public void Track(Task work)
    {
        _tasks[work] = true;
        work.Discard(logger);
        _ = work.ContinueWith(
            done => _tasks.TryRemove(done, out _), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    /// <summary>Waits for all tasks, including those that they add in the meantime.</summary>
    public async Task DrainAsync()
    {
        while (!_tasks.IsEmpty)
        {
            foreach (var task in _tasks.Keys)
            {
                await task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

                // The continuation that removes the task may be queued behind this method, on the same thread.
                _tasks.TryRemove(task, out _);
            }
        }
    }
}
