namespace Comparison.Phones;

/// <summary>The body of a phone's vote.</summary>
internal sealed record VoteRequest(string Phone, string Mode, long Request, int Revision, bool Approves);
