namespace TaskDispatch.Store;

/// <summary>The store's counters, read in one transaction.</summary>
/// <param name="Queued">Tasks waiting for a worker.</param>
/// <param name="Assigned">Tasks assigned to a worker.</param>
/// <param name="Done">Tasks with a result.</param>
/// <param name="RecordedTwice">
/// Tasks whose result was recorded more than once, according to the append-only attempt log. Any value other than 0 is a bug.
/// </param>
/// <param name="DuplicateAttempts">Results posted for a task that already had one.</param>
/// <param name="RefusedWrites">Writes rejected because of a stale term.</param>
public sealed record TaskCounts(long Queued, long Assigned, long Done, long RecordedTwice, long DuplicateAttempts, long RefusedWrites);
