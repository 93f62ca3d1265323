namespace Comparison.Phones;

/// <summary>The body of a phone's join request.</summary>
internal sealed record JoinRequest(string Code);
