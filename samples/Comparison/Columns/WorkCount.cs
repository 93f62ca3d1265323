using TaskDispatch.Store;

namespace Comparison.Columns;

/// <summary>The workload's progress. Both values are replaced together, so that a reader never sees a task as lost by mistake.</summary>
/// <param name="Counts">The database's own counters.</param>
/// <param name="Acknowledged">The number of tasks acknowledged before those counters were read.</param>
internal sealed record WorkCount(TaskCounts Counts, int Acknowledged)
{
    /// <summary>Acknowledged tasks that are not in the database.</summary>
    public long Lost => Math.Max(0, Acknowledged - Counts.Queued - Counts.Assigned - Counts.Done);
}
