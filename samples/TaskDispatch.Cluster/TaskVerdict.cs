using TaskDispatch.Store;

namespace TaskDispatch.Cluster;

/// <summary>The outcome of the tasks.</summary>
/// <param name="Acknowledged">The number of tasks that the database acknowledged.</param>
/// <param name="Done">The number of those that have a result.</param>
/// <param name="Lost">The number of those that have no result. Any value other than 0 is a bug.</param>
/// <param name="Counts">The database's own counters.</param>
public sealed record TaskVerdict(int Acknowledged, int Done, int Lost, TaskCounts Counts)
{
    /// <summary>
    /// Returns the change since an earlier verdict on the same feed. A lost task is reported for as long as it has no result.
    /// </summary>
    public TaskVerdict Since(TaskVerdict earlier) => new(
        Acknowledged - earlier.Acknowledged,
        Done - earlier.Done,
        Lost,
        new TaskCounts(
            Counts.Queued,
            Counts.Assigned,
            Counts.Done - earlier.Counts.Done,
            Counts.RecordedTwice - earlier.Counts.RecordedTwice,
            Counts.DuplicateAttempts - earlier.Counts.DuplicateAttempts,
            Counts.RefusedWrites - earlier.Counts.RefusedWrites));
}
