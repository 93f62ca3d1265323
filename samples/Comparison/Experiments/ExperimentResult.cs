namespace Comparison.Experiments;

/// <summary>A row of the results.</summary>
/// <param name="Number">The experiment's number.</param>
/// <param name="Key">The fault's key.</param>
/// <param name="Title">The fault's title.</param>
/// <param name="IsSurprise">Whether the class had to identify the fault.</param>
/// <param name="Seconds">The fault's duration, or null if it is not selectable.</param>
/// <param name="Modes">The results, in the order of the clusters.</param>
internal sealed record ExperimentResult(
    int Number, string Key, string Title, bool IsSurprise, double? Seconds, IReadOnlyList<ExperimentFigures> Modes);
