namespace Comparison.Phones;

/// <summary>The body of a phone's vote.</summary>
/// <param name="Phone">The secret that the phone received when it joined.</param>
/// <param name="Mode">The key of the cluster that opened the request.</param>
/// <param name="Request">The request's number.</param>
/// <param name="Revision">The revision shown on the phone.</param>
/// <param name="Approves">Whether to promote.</param>
internal sealed record VoteCall(string Phone, string Mode, long Request, int Revision, bool Approves);
