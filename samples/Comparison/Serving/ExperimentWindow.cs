using System.Text.Json.Serialization;
using Comparison.Columns;
using Comparison.Experiments;

namespace Comparison.Serving;

/// <summary>The period that the lanes plot for an experiment. It stops growing when the clusters have recovered.</summary>
/// <param name="Experiment">The experiment.</param>
/// <param name="End">The end of the period so far, in nanoseconds.</param>
internal sealed record ExperimentWindow([property: JsonIgnore] Experiment Experiment, [property: JsonIgnore] long End)
{
    public const double SecondsBefore = 4;

    private const double SecondsAfter = 6;

    /// <summary>The axis of every surprise has this length, which therefore reveals nothing.</summary>
    private const double SecretSeconds = 30;

    /// <summary>Limits the plot's data if a request is left open for a long time.</summary>
    private const double MaxSeconds = 180;

    /// <summary>Whether the experiment is a surprise whose fault and duration must stay hidden.</summary>
    [JsonIgnore]
    public bool IsSecret { get; init; }

    /// <summary>The end of the period so far. Like the following times, it is in seconds since the fault began.</summary>
    public double Elapsed => (End - Experiment.Began) / 1e9;

    /// <summary>The start of the time axis.</summary>
    public double From => Math.Max(-SecondsBefore, Elapsed - MaxSeconds);

    /// <summary>The end of the time axis, which leaves room for the rest of the fault.</summary>
    public double To => Math.Max(Elapsed, Math.Min(IsSecret ? SecretSeconds : FaultSeconds + SecondsAfter, From + MaxSeconds));

    /// <summary>The end of the fault so far.</summary>
    public double FaultUntil => ((Experiment.Ended ?? End) - Experiment.Began) / 1e9;

    /// <summary>The number of whole seconds of data that cover the period.</summary>
    [JsonIgnore]
    public int Seconds => (int)Math.Ceiling(Elapsed - From) + 1;

    private double FaultSeconds => Experiment.IsEndedEarly ? FaultUntil : Experiment.Seconds;

    public static ExperimentWindow Of(Experiment experiment, IEnumerable<Column> columns, bool isSecret, long now)
    {
        var recovered = columns.SelectMany(column => column.Ledger.Vacancies(experiment.Began, now))
            .Where(experiment.Caused)
            .Select(vacancy => vacancy.Until)
            .Append(experiment.Ended ?? now)
            .Max();
        return new ExperimentWindow(experiment, Math.Min(now, recovered + (long)(SecondsAfter * 1e9))) { IsSecret = isSecret };
    }
}
