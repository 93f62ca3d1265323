namespace Comparison.Serving;

/// <summary>A vote, as shown in the plot.</summary>
/// <param name="Ago">How many seconds ago.</param>
/// <param name="Approves">Whether to promote.</param>
/// <param name="Waits">Whether the phone waits instead of deciding.</param>
/// <param name="IsOpen">Whether the vote is on the open ballot.</param>
/// <param name="ReactionSeconds">The time since the request was opened.</param>
internal sealed record VoteSnapshot(double Ago, bool Approves, bool Waits, bool IsOpen, double ReactionSeconds);
