namespace Comparison.Serving;

/// <summary>One leadership, as shown in the plot.</summary>
/// <param name="Member">The leader.</param>
/// <param name="Term">The term.</param>
/// <param name="From">The start, in seconds before now.</param>
/// <param name="To">The end, in seconds before now, or 0 while it is ongoing.</param>
internal sealed record LeadershipSnapshot(string Member, long Term, double From, double To);
