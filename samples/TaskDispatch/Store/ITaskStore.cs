namespace TaskDispatch.Store;

/// <summary>
/// Stores tasks in a database that all members share. Safe for concurrent use by many threads and processes. Once a method has returned,
/// its write survives the crash of any process.
/// </summary>
/// <remarks>
/// Methods that take a <see cref="Fence"/> are for the dispatcher. They compare its term with the highest one seen, in the same transaction
/// as the write, and throw <see cref="StaleTermException"/> if it is lower. A leader that has been replaced therefore cannot corrupt the
/// data. Any client may call the other methods. All methods throw <see cref="System.Data.Common.DbException"/> if the database is
/// unreachable or stays locked.
/// </remarks>
public interface ITaskStore : IAsyncDisposable
{
    /// <summary>Creates any missing tables. Several processes may call this concurrently.</summary>
    Task InitializeAsync(CancellationToken cancellationToken);

    /// <summary>Adds a task, unless one with that client key exists.</summary>
    /// <returns>The task's ID, which is the same for every call with the same key.</returns>
    Task<long> EnqueueAsync(NewTask task, CancellationToken cancellationToken);

    /// <summary>Stores the fence's term, so that all later writes with a lower term are rejected. A new leader calls this first.</summary>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    Task RaiseFenceAsync(Fence fence, CancellationToken cancellationToken);

    /// <summary>The queued tasks, oldest first.</summary>
    Task<IReadOnlyList<WorkItem>> LoadQueuedAsync(int limit, CancellationToken cancellationToken);

    /// <summary>Assigns a queued task to a worker.</summary>
    /// <param name="fence">The writer's fencing token.</param>
    /// <param name="taskId">The task.</param>
    /// <param name="worker">The worker.</param>
    /// <param name="deadline">
    /// The time after which the task may be reassigned. After a failover it is compared with another leader's wall clock, so clock skew can
    /// cause a duplicate attempt, but never a duplicate result.
    /// </param>
    /// <param name="cancellationToken">Cancels the call before the write is committed.</param>
    /// <returns>False, with no change made, if the task is no longer queued.</returns>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    Task<bool> AssignAsync(Fence fence, long taskId, string worker, DateTimeOffset deadline, CancellationToken cancellationToken);

    /// <summary>Requeues every assigned task whose deadline is before <paramref name="now"/>.</summary>
    /// <returns>The number of requeued tasks.</returns>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    Task<int> RequeueExpiredAsync(Fence fence, DateTimeOffset now, CancellationToken cancellationToken);

    /// <summary>Records a task's result from any worker. The first result wins, and every attempt is added to an append-only log.</summary>
    /// <exception cref="StaleTermException">A higher term was seen.</exception>
    Task<ResultOutcome> RecordResultAsync(Fence fence, long taskId, string worker, string result, CancellationToken cancellationToken);

    /// <summary>Returns the store's counters.</summary>
    Task<TaskCounts> CountAsync(CancellationToken cancellationToken);

    /// <summary>Returns the tasks with IDs above <paramref name="afterId"/>, ordered by ID.</summary>
    Task<IReadOnlyList<TaskRow>> ListAsync(long afterId, int limit, CancellationToken cancellationToken);

    /// <summary>Returns the most recent rejected writes, newest first.</summary>
    Task<IReadOnlyList<RefusedWrite>> ListRefusedWritesAsync(int limit, CancellationToken cancellationToken);
}
