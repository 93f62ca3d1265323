namespace Comparison.Columns;

/// <summary>The load that clients put on each cluster.</summary>
internal sealed record Workload(double TasksPerSecond, int HashRounds);
