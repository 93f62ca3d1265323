using System.Runtime.Versioning;
using Comparison.Columns;
using Comparison.Measuring;

namespace Comparison.Experiments;

/// <summary>The result of an experiment in one cluster.</summary>
/// <param name="Mode">The mode's key.</param>
/// <param name="Predicted">The class's prediction of the seconds without a leader, or null.</param>
/// <param name="WithoutLeaderSeconds">The measured time without a leader.</param>
/// <param name="IsVacant">Whether there is still no leader.</param>
/// <param name="Waited">The number of tasks that waited longer than a second, or null if the machine was too busy to measure it.</param>
/// <param name="Promotions">The number of new terms.</param>
/// <param name="Replacements">How many of them replaced a leader that was not stopped gracefully.</param>
/// <param name="FalsePromotions">How many of those replaced a leader that returned soon afterwards.</param>
internal sealed record ExperimentFigures(
    string Mode, double? Predicted, double WithoutLeaderSeconds, bool IsVacant, int? Waited, int Promotions, int Replacements, int FalsePromotions)
{
    /// <summary>A promotion is false if the old leader returns within this time.</summary>
    public const double FalseWithinSeconds = 30;

    /// <summary>A vacancy that starts more than this long after a fault has ended is not attributed to it.</summary>
    private static readonly long Aftermath = (long)TimeSpan.FromSeconds(15).TotalNanoseconds;

    private static readonly long Before = (long)TimeSpan.FromSeconds(5).TotalNanoseconds;

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(1);

    /// <summary>Whether a vacancy is a consequence of an experiment.</summary>
    public static bool Belongs(Experiment experiment, Vacancy vacancy) =>
        vacancy.Began >= experiment.Began
        && vacancy.Began <= Math.Min(experiment.Ended + Aftermath ?? long.MaxValue, experiment.Next ?? long.MaxValue);

    [UnsupportedOSPlatform("windows")]
    public static ExperimentFigures Of(Experiment experiment, Column column, IReadOnlyList<Vacancy> vacancies)
    {
        var own = vacancies.Where(vacancy => Belongs(experiment, vacancy)).ToArray();
        return new ExperimentFigures(
            column.Mode.Key,
            experiment.Predictions.TryGetValue(column.Mode.Key, out var predicted) ? predicted : null,
            own.Sum(vacancy => vacancy.Seconds),
            own is [.., { After: null }],
            IsBusy(experiment, column) ? null : CountWaited(column.Work.Since(experiment.Began), experiment.Next),
            own.Count(vacancy => vacancy.IsPromotion),
            own.Count(vacancy => vacancy is { ByAnother: true, WasPlanned: false }),
            own.Count(vacancy => vacancy.IsFalse(FalseWithinSeconds)));
    }

    /// <summary>Whether the machine was overloaded: this process woke up late, or tasks were already delayed before the fault.</summary>
    [UnsupportedOSPlatform("windows")]
    private static bool IsBusy(Experiment experiment, Column column) =>
        column.Lateness.WasTooLate(experiment.Began, experiment.Next)
        || CountWaited(column.Work.Since(experiment.Began - Before), experiment.Began - (long)WaitLimit.TotalNanoseconds) > 0;

    /// <summary>Counts the delayed tasks among those submitted before the next experiment, whenever they completed.</summary>
    private static int CountWaited(IReadOnlyList<WorkSample> samples, long? until) =>
        WorkLog.CountDelayed(samples, WaitLimit, until ?? long.MaxValue);
}
