using Comparison.Experiments;
using Comparison.Faults;

namespace Comparison.Serving;

/// <summary>What the page shows, at one instant.</summary>
/// <param name="ServerId">Differs for each start of the server, so that an open page can detect a restart.</param>
/// <param name="WaitsFor">What startup is still waiting for, or null.</param>
/// <param name="Playing">The key of the active fault, or null.</param>
/// <param name="Question">The current experiment.</param>
/// <param name="Obstacle">What that experiment waits for before it can run, or null.</param>
/// <param name="Next">The key of the next step, or null for the report.</param>
/// <param name="IsBusy">Whether the machine was recently too busy for accurate timing.</param>
/// <param name="Unasked">The number of vacancies that no fault explains.</param>
/// <param name="Faults">The faults in the plot: from and to, in seconds before now.</param>
/// <param name="Window">The period of the latest experiment, or null before the first.</param>
/// <param name="Columns">The clusters.</param>
/// <param name="Results">The results of the experiments.</param>
/// <param name="Phones">The class with its phones, or null.</param>
internal sealed record Snapshot(
    Guid ServerId,
    string? WaitsFor,
    string? Playing,
    QuestionSnapshot Question,
    string? Obstacle,
    string? Next,
    bool IsBusy,
    int Unasked,
    IReadOnlyList<IReadOnlyList<double>> Faults,
    ExperimentWindow? Window,
    IReadOnlyList<ColumnSnapshot> Columns,
    IReadOnlyList<ExperimentResult> Results,
    PhoneSnapshot? Phones)
{
    private static readonly long BusyFor = (long)TimeSpan.FromSeconds(15).TotalNanoseconds;

    public static Snapshot Of(Stage stage, Question question, long now)
    {
        var results = stage.Experiments.Results(now);

        // Omit an experiment that has started since the results were read.
        var experiments = stage.Experiments.All.Take(results.Count).ToArray();
        var isSecret = results is [.., { IsSecret: true }];
        var window = experiments is [.., var latest] ? ExperimentWindow.Of(latest, stage.Columns, isSecret, now) : null;
        var (waitsFor, playing) = (stage.WaitsFor(), stage.Playing);
        return new Snapshot(
            stage.Id,
            waitsFor,
            playing?.Key,
            QuestionSnapshot.Of(question, stage.Columns.Select(column => column.Mode.Key)),
            waitsFor is null && playing is null ? stage.FindObstacle(question.Fault) : null,
            LessonPath.After(experiments.Select(experiment => experiment.Announced))?.Key,
            stage.Columns.Any(column => column.TimerDelay.WasTooLate(now - BusyFor, until: null)),
            stage.Experiments.CountUnexplained(now),
            [
                .. experiments.Select(experiment =>
                        (IReadOnlyList<double>)[(now - experiment.Began) / 1e9, (now - (experiment.Ended ?? now)) / 1e9])
                    .Where(fault => fault[1] < ColumnSnapshot.PlotSeconds),
            ],
            window,
            [.. stage.Columns.Select(column => ColumnSnapshot.Of(column, stage.Classroom, window, now))],
            results,
            stage.Classroom is { } classroom
                ? new PhoneSnapshot(stage.PhoneAddress, classroom.Code, classroom.Present, Median(classroom.Reactions))
                : null);
    }

    private static double? Median(IReadOnlyList<double> values) =>
        values.Count == 0 ? null : values.Order().ElementAt((values.Count - 1) / 2);
}
