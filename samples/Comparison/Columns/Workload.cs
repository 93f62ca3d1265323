namespace Comparison.Columns;

/// <summary>The load that clients put on each cluster.</summary>
/// <param name="TasksPerSecond">The task rate.</param>
/// <param name="HashRounds">The cost of each task.</param>
internal sealed record Workload(double TasksPerSecond, int HashRounds);
