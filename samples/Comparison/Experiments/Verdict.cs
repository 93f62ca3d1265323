using Comparison.Faults;
using Comparison.Measuring;

namespace Comparison.Experiments;

/// <summary>
/// Whether a cluster made the right decision in a surprise. Waiting is right exactly if a promotion would have been false.
/// </summary>
/// <param name="IsRight">Null while a replaced leader can still return in time, or if the decision cannot be judged.</param>
/// <param name="Text">The verdict with its reason.</param>
internal sealed record Verdict(bool? IsRight, string Text)
{
    private const double Limit = ExperimentFigures.FalseWithinSeconds;

    private static readonly Verdict EndedEarly = new(IsRight: null, "No verdict: fault ended early");

    /// <summary>Returns null if the fault has caused no vacancy, and was not ended early.</summary>
    /// <param name="surprise">The experiment.</param>
    /// <param name="vacancy">The vacancy that it caused, which has ended, or null.</param>
    /// <param name="now">The current time, in nanoseconds.</param>
    public static Verdict? Of(Experiment surprise, Vacancy? vacancy, long now)
    {
        if (vacancy is null)
        {
            return surprise.IsEndedEarly ? EndedEarly : null;
        }

        if (surprise.Fault.Kind == FaultKind.KillLeader)
        {
            return Judge(vacancy.ByAnother, "it had crashed");
        }

        // The leader returned only because the fault was ended, so only its absence until then can be judged.
        if (surprise.IsEndedEarly && !vacancy.ByAnother)
        {
            return surprise.Ended - vacancy.Began > Limit * 1e9 ? JudgeLongAbsence(vacancy) : EndedEarly;
        }

        var backAfter = vacancy.ByAnother ? vacancy.BackAfterSeconds : vacancy.Seconds;
        if (backAfter <= Limit)
        {
            return Judge(!vacancy.ByAnother, $"back within {Limit} s");
        }

        if (surprise.IsEndedEarly && surprise.Seconds > Limit)
        {
            return Judge(isRight: true, FormattableString.Invariant($"due back after {surprise.Seconds} s"));
        }

        return now - vacancy.Began > Limit * 1e9
            ? JudgeLongAbsence(vacancy)
            : new Verdict(IsRight: null, $"Right if it is away for {Limit} s");
    }

    private static Verdict JudgeLongAbsence(Vacancy vacancy) => Judge(vacancy.ByAnother, $"away for over {Limit} s");

    private static Verdict Judge(bool isRight, string reason) => new(isRight, $"{(isRight ? "Right" : "Wrong")}: {reason}");
}
