using Failover.Shared;

namespace Failover.Storage;

/// <summary>
/// Runs flushes on dedicated threads, because a slow disk would otherwise block the thread pool, which log entries and new connections
/// need. A call never waits for another, so each caller limits its own concurrency.
/// </summary>
internal sealed class DiskThreads : TaskScheduler
{
    private const TaskCreationOptions Options =
        TaskCreationOptions.RunContinuationsAsynchronously | TaskCreationOptions.HideScheduler | TaskCreationOptions.DenyChildAttach;

    private static readonly DiskThreads Shared = new();

    private readonly DedicatedThreads _threads = new("Failover disk") { IsEager = true };

    public static Task RunAsync(Action write) => Task.Factory.StartNew(write, CancellationToken.None, Options, Shared);

    public static Task<T> RunAsync<T>(Func<T> write) => Task.Factory.StartNew(write, CancellationToken.None, Options, Shared);

    protected override void QueueTask(Task task) => _threads.Post(() => TryExecuteTask(task));

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task>? GetScheduledTasks() => null;
}
