using Comparison.Scripting;

namespace Comparison.Reporting;

/// <summary>A yearly projection for one freeze duration that the reader can select.</summary>
internal sealed record FreezeChoice(string Length, YearlyProjection Year)
{
    private const string Fault = "hang-leader";

    /// <summary>
    /// Returns the projection that the script assumes. If the script has freezes of several durations, adds one projection per duration,
    /// with the same total number of freezes.
    /// </summary>
    public static IReadOnlyList<FreezeChoice> Of(IReadOnlyList<ScenarioOutcome> outcomes, YearSettings year)
    {
        var freezes = outcomes.Where(outcome => outcome is { Fault: Fault, PerYear: > 0 })
            .OrderBy(outcome => outcome.FaultSeconds).ToArray();
        var assumed = new FreezeChoice("mixed", new YearlyProjection(outcomes, year));
        return freezes.Length < 2
            ? [assumed]
            : [assumed, .. freezes.Select(freeze => new FreezeChoice(Words.Time(freeze.FaultSeconds), OnlyWith(freeze)))];

        YearlyProjection OnlyWith(ScenarioOutcome freeze) => new(
            [.. outcomes.Except(freezes), freeze with { PerYear = freezes.Sum(other => other.PerYear) }], year);
    }
}
