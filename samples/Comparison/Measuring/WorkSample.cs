namespace Comparison.Measuring;

/// <summary>The workload's progress at one instant.</summary>
/// <param name="At">The timestamp, in nanoseconds.</param>
/// <param name="Generated">The number of tasks generated so far, whether or not the database accepted them.</param>
/// <param name="Done">The number of tasks with a result.</param>
internal sealed record WorkSample(long At, int Generated, long Done);
