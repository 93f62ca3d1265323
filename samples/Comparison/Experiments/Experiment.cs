using Comparison.Faults;
using Comparison.Measuring;

namespace Comparison.Experiments;

/// <summary>A fault that was injected into all clusters at the same time, with the class's predictions.</summary>
/// <param name="Number">The sequence number since the last reset, starting at 1.</param>
/// <param name="Fault">The injected fault.</param>
/// <param name="Seconds">Its selected or drawn duration, even if it was ended early.</param>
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

    /// <summary>Whether the teacher ended the fault before its duration had elapsed.</summary>
    public bool IsEndedEarly { get; init; }

    /// <summary>The fault's title, with its duration if that varies.</summary>
    public string Title
    {
        get
        {
            if (!Fault.HasChoice && !IsSurprise)
            {
                return Fault.Title;
            }

            var prefix = IsSurprise ? $"{Surprise.Info.Title}: " : "";
            return prefix + Fault.TitleWith(Seconds) + (IsEndedEarly ? ", ended early" : "");
        }
    }

    /// <summary>The start of the next experiment, or null if there is none yet.</summary>
    public long? Next { get; init; }

    /// <summary>Whether a vacancy is a consequence of this experiment.</summary>
    public bool Caused(Vacancy vacancy) =>
        !(Fault.IsAboutRaft && vacancy.WasPlanned)
        && vacancy.Began >= Began
        && vacancy.Began <= Math.Min(Ended + Aftermath ?? long.MaxValue, Next ?? long.MaxValue);

    /// <summary>
    /// Returns a vacancy as if its freeze or partition had not been ended early. The teacher's click must not make a promotion false.
    /// </summary>
    public Vacancy AtFullDuration(Vacancy vacancy) =>
        IsEndedEarly && vacancy.Began <= Ended && Fault.Kind is FaultKind.HangLeader or FaultKind.HangWriting or FaultKind.CutLeader
            ? vacancy with { OldLeaderBack = vacancy.Began + (long)(Seconds * 1e9) }
            : vacancy;
}
