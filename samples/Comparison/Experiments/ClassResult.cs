namespace Comparison.Experiments;

/// <summary>A row of the results, with the last vote of each phone.</summary>
internal sealed record ClassResult(ExperimentResult Result, int Approve, int Reject, int Wait = 0);
