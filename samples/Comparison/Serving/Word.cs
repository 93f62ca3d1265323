namespace Comparison.Serving;

/// <summary>The body of an approval or rejection from the page.</summary>
/// <param name="Request">The request's number.</param>
/// <param name="Revision">The revision shown on the page.</param>
internal sealed record Word(long Request, int Revision);
