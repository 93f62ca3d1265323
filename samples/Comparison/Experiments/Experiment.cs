using Comparison.Faults;

namespace Comparison.Experiments;

/// <summary>A fault that was injected into all clusters at the same time, with the class's predictions.</summary>
/// <param name="Number">The sequence number since the last reset, starting at 1.</param>
/// <param name="Fault">The injected fault.</param>
/// <param name="Seconds">Its duration.</param>
/// <param name="Predictions">The predicted seconds without a leader, by mode key. Modes without a prediction are omitted.</param>
/// <param name="Began">The start, in nanoseconds.</param>
internal sealed record Experiment(int Number, FaultInfo Fault, double Seconds, IReadOnlyDictionary<string, double> Predictions, long Began)
{
    /// <summary>Whether the class has to find out which fault it was.</summary>
    public bool IsSurprise { get; init; }

    /// <summary>The end of the fault, or null while it is active.</summary>
    public long? Ended { get; init; }

    /// <summary>The start of the next experiment, or null if there is none yet.</summary>
    public long? Next { get; init; }
}
