namespace Comparison.Phones;

/// <summary>One phone's vote.</summary>
/// <param name="Approves">Whether to promote.</param>
/// <param name="At">The timestamp, in nanoseconds.</param>
/// <param name="ReactionSeconds">The time since the request was opened.</param>
internal sealed record Vote(bool Approves, long At, double ReactionSeconds);
