using Comparison.Faults;
using Comparison.Measuring;

namespace Comparison.Experiments;

/// <summary>A fault that was injected into all clusters at the same time, with the class's predictions.</summary>
/// <param name="Number">The sequence number since the last reset, starting at 1.</param>
/// <param name="Fault">The injected fault.</param>
/// <param name="Seconds">Its duration.</param>
/// <param name="Predictions">The predicted seconds without a leader, by mode key. Modes without a prediction are omitted.</param>
/// <param name="Began">The start, in nanoseconds.</param>
internal sealed record Experiment(int Number, FaultInfo Fault, double Seconds, IReadOnlyDictionary<string, double> Predictions, long Began)
{
    /// <summary>A vacancy that starts more than this long after a fault has ended is not attributed to it.</summary>
    private static readonly long Aftermath = (long)TimeSpan.FromSeconds(15).TotalNanoseconds;

    /// <summary>Whether the class has to find out which fault it was.</summary>
    public bool IsSurprise { get; init; }

    /// <summary>The experiment as the class knew it at the start.</summary>
    public FaultInfo Announced => IsSurprise ? Surprise.Info : Fault;

    /// <summary>The end of the fault, or null while it is active.</summary>
    public long? Ended { get; init; }

    /// <summary>The start of the next experiment, or null if there is none yet.</summary>
    public long? Next { get; init; }

    /// <summary>Whether a vacancy is a consequence of this experiment.</summary>
    public bool Caused(Vacancy vacancy) =>
        !(Fault.IsAboutRaft && vacancy.WasPlanned)
        && vacancy.Began >= Began
        && vacancy.Began <= Math.Min(Ended + Aftermath ?? long.MaxValue, Next ?? long.MaxValue);
}
