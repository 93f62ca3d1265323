namespace Comparison.Serving;

/// <summary>A vote, as shown in the plot.</summary>
/// <param name="Ago">How many seconds ago.</param>
/// <param name="Approves">Whether to promote.</param>
/// <param name="Waits">Whether the phone waits instead of deciding.</param>
internal sealed record VoteSnapshot(double Ago, bool Approves, bool Waits);
