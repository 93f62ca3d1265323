namespace Comparison.Experiments;

/// <summary>A row of the results, with the class's votes.</summary>
/// <param name="Result">The row.</param>
/// <param name="Approve">The number of votes to approve.</param>
/// <param name="Reject">The number of votes to reject.</param>
internal sealed record ClassResult(ExperimentResult Result, int Approve, int Reject);
