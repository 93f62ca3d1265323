namespace Comparison.Experiments;

/// <summary>A row of the results.</summary>
/// <param name="Number">The experiment's number.</param>
/// <param name="Key">The fault's key.</param>
/// <param name="Title">The fault's title, with its duration if that varies.</param>
/// <param name="IsSurprise">Whether the class had to identify the fault.</param>
/// <param name="Modes">The results, in the order of the clusters.</param>
internal sealed record ExperimentResult(int Number, string Key, string Title, bool IsSurprise, IReadOnlyList<ExperimentFigures> Modes)
{
    /// <summary>Whether the fault is a surprise that has not been revealed, so that there are no measurements.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Whether something other than the fault, usually load on the machine, affected the result.</summary>
    public bool IsDisturbed => Modes.Any(mode => mode.IsDisturbed);

    /// <summary>What the experiment showed, or null while that is open.</summary>
    public string? Conclusion { get; init; }
}
