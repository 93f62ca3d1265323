namespace Comparison.Serving;

/// <summary>The body of an approval or rejection from the page.</summary>
internal sealed record DecisionRequest(long Request, int Revision);
