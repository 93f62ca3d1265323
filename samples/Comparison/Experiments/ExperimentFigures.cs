using Comparison.Columns;
using Comparison.Measuring;

namespace Comparison.Experiments;

/// <summary>The result of an experiment in one cluster.</summary>
/// <param name="Mode">The mode's key.</param>
/// <param name="Predicted">The class's prediction of the seconds without a leader, or null.</param>
internal sealed record ExperimentFigures(string Mode, double? Predicted)
{
    /// <summary>A promotion is false if the old leader returns within this time.</summary>
    public const double FalseWithinSeconds = 30;

    private static readonly long Before = (long)TimeSpan.FromSeconds(5).TotalNanoseconds;

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(1);

    /// <summary>The measured time without a leader.</summary>
    public double WithoutLeaderSeconds { get; init; }

    /// <summary>Whether there is still no leader.</summary>
    public bool IsVacant { get; init; }

    /// <summary>The number of tasks that waited longer than a second, or null if the machine was too busy to measure it.</summary>
    public int? Waited { get; init; }

    /// <summary>How many promotions replaced a leader that was not stopped gracefully.</summary>
    public int Replacements { get; init; }

    /// <summary>How many of those replaced a leader that returned soon afterwards.</summary>
    public int FalsePromotions { get; init; }

    /// <summary>The writes from replaced leaders during this experiment, if it is about the fence.</summary>
    public LateWrites LateWrites { get; init; }

    /// <summary>Whether the cluster was without a leader for longer than the fault explains, or its handover failed.</summary>
    public bool IsDisturbed { get; init; }

    /// <summary>The verdict on a surprise that has been decided, or null.</summary>
    public Verdict? Verdict { get; init; }

    /// <summary>Returns only the prediction, because any measurement would reveal a surprise.</summary>
    public static ExperimentFigures Hidden(Experiment experiment, string mode) =>
        new(mode, experiment.Predictions.TryGetValue(mode, out var predicted) ? predicted : null);

    public static ExperimentFigures Of(Experiment experiment, Column column, LateWrites lateWrites, long now)
    {
        var own = column.Ledger.Vacancies(experiment.Began, now).Where(experiment.Caused).Select(experiment.AtFullDuration).ToArray();
        var seconds = own.Sum(vacancy => vacancy.Seconds);
        var isVacant = own is [.., { After: null }];
        var replacements = own.Count(vacancy => vacancy is { ByAnother: true, WasPlanned: false });
        return Hidden(experiment, column.Mode.Key) with
        {
            WithoutLeaderSeconds = seconds,
            IsVacant = isVacant,
            Waited = IsBusy(experiment, column) ? null : CountWaited(column.Work.Since(experiment.Began), experiment.Next),
            Replacements = replacements,
            FalsePromotions = own.Count(vacancy => vacancy.IsFalse(FalseWithinSeconds)),
            LateWrites = experiment.Fault.IsAboutFence ? lateWrites : default,
            IsDisturbed = experiment.Fault.IsDisturbed(column.Mode.Key, seconds)
                || column.HadFailedHandover(experiment.Began, experiment.Next ?? now),
            Verdict = experiment.IsSurprise && !isVacant
                ? Verdict.Of(experiment, Array.Find(own, vacancy => vacancy.ByAnother) ?? own.FirstOrDefault(), now)
                : null,
        };
    }

    /// <summary>Whether the machine was overloaded: this process woke up late, or tasks were already delayed before the fault.</summary>
    private static bool IsBusy(Experiment experiment, Column column) =>
        column.TimerDelay.WasTooLate(experiment.Began, experiment.Next)
        || CountWaited(column.Work.Since(experiment.Began - Before), experiment.Began - (long)WaitLimit.TotalNanoseconds) > 0;

    /// <summary>Counts the delayed tasks among those submitted before the next experiment, whenever they completed.</summary>
    private static int CountWaited(IReadOnlyList<WorkSample> samples, long? until) =>
        WorkLog.CountDelayed(samples, WaitLimit, until ?? long.MaxValue);
}
