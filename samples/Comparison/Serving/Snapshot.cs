using Comparison.Experiments;

namespace Comparison.Serving;

/// <summary>What the page shows, at one instant.</summary>
/// <param name="WaitsFor">What startup is still waiting for, or null.</param>
/// <param name="Playing">The key of the active fault, or null.</param>
/// <param name="Undecided">The leaderless cluster that needs a decision before the next experiment, or null.</param>
/// <param name="IsBusy">Whether the machine was recently too busy for accurate timing.</param>
/// <param name="HasFence">Whether fencing is on.</param>
/// <param name="Unasked">The number of vacancies that no fault explains.</param>
/// <param name="Faults">The faults in the plot: from and to, in seconds before now.</param>
/// <param name="Window">The period of the latest experiment, or null before the first.</param>
/// <param name="Columns">The clusters.</param>
/// <param name="Results">The results of the experiments.</param>
/// <param name="Phones">The class with its phones, or null.</param>
internal sealed record Snapshot(
    string? WaitsFor,
    string? Playing,
    string? Undecided,
    bool IsBusy,
    bool HasFence,
    int Unasked,
    IReadOnlyList<IReadOnlyList<double>> Faults,
    ExperimentWindow? Window,
    IReadOnlyList<ColumnSnapshot> Columns,
    IReadOnlyList<ExperimentResult> Results,
    PhoneSnapshot? Phones)
{
    private static readonly long BusyFor = (long)TimeSpan.FromSeconds(15).TotalNanoseconds;

    public static Snapshot Of(Stage stage, long now)
    {
        var results = stage.Experiments.Results(now);

        // Omit an experiment that has started since the results were read.
        var experiments = stage.Experiments.All.Take(results.Count).ToArray();
        var isSecret = results is [.., { IsSecret: true }];
        var window = experiments is [.., var latest] ? ExperimentWindow.Of(latest, stage.Columns, now) : null;
        return new Snapshot(
            stage.WaitsFor(),
            stage.Playing?.Key,
            stage.Undecided,
            stage.Columns.Any(column => column.TimerDelay.WasTooLate(now - BusyFor, until: null)),
            stage.HasFence,
            stage.Experiments.CountUnexplained(now),
            [
                .. experiments.Select(experiment =>
                        (IReadOnlyList<double>)[(now - experiment.Began) / 1e9, (now - (experiment.Ended ?? now)) / 1e9])
                    .Where(fault => fault[1] < ColumnSnapshot.PlotSeconds),
            ],
            window,
            [.. stage.Columns.Select(column => ColumnSnapshot.Of(column, stage.Classroom, window, isSecret, now))],
            results,
            stage.Classroom is { } classroom
                ? new PhoneSnapshot(
                    stage.PhoneAddress,
                    classroom.Code,
                    classroom.Present,
                    Median(classroom.Reactions),
                    stage.Question is { } question ? QuestionSnapshot.Of(question, stage.Columns.Select(column => column.Mode.Key)) : null)
                : null);
    }

    private static double? Median(IReadOnlyList<double> values) =>
        values.Count == 0 ? null : values.Order().ElementAt((values.Count - 1) / 2);
}
