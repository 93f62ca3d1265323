namespace Comparison.Phones;

/// <summary>The body of a phone's join request.</summary>
/// <param name="Code">The code on the projector, as it was typed.</param>
internal sealed record JoinCall(string Code);
