using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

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

    /// <summary>
    /// Returns the task, for a caller that may stop waiting for it. A failure after that moment is ignored, instead of raising
    /// <see cref="TaskScheduler.UnobservedTaskException"/> in the application.
    /// </summary>
    public static Task<T> IgnoreLateFailure<T>(this Task<T> task)
    {
        task.Discard(NullLogger.Instance);
        return task;
    }

    [LoggerMessage(1423, LogLevel.Error, "The background operation '{Operation}' failed unexpectedly.")]
    public static partial void TaskFailed(ILogger logger, Exception error, string operation);
}
