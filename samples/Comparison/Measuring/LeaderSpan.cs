namespace Comparison.Measuring;

/// <summary>An interval in which a process was running and held the leadership.</summary>
/// <param name="Term">The term.</param>
/// <param name="Instance">The leader's process.</param>
/// <param name="Began">The start, in nanoseconds like all timestamps here.</param>
/// <param name="Ended">The end, or null while the span is ongoing.</param>
internal sealed record LeaderSpan(long Term, ProcessInstance Instance, long Began, long? Ended);
