using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace Failover.Shared;

/// <summary>Reports the failures of tasks that no caller awaits.</summary>
internal static partial class DiscardedTasks
{
    /// <summary>Lets a task run without awaiting it, and logs its exception. A cancellation is expected, and is not logged.</summary>
    public static void Discard(this Task task, ILogger logger, [CallerArgumentExpression(nameof(task))] string operation = "")
    {
        // Synchronously, because the tasks of a renewal must not use the thread pool.
        _ = task.ContinueWith(
            failed => TaskFailed(logger, failed.Exception!.GetBaseException(), operation),
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    [LoggerMessage(1423, LogLevel.Error, "The background operation '{Operation}' failed unexpectedly.")]
    public static partial void TaskFailed(ILogger logger, Exception error, string operation);
}
