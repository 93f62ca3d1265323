using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;
using Comparison.Replaying;

namespace Comparison.Experiments;

/// <summary>Describes what an experiment showed, from what the members recorded.</summary>
internal static class Conclusion
{
    /// <summary>The end of a fault is recorded a moment after the work has resumed.</summary>
    private const long ResumeTime = 500_000_000;

    /// <summary>How long a resumed leader may need to send its pending write.</summary>
    private const long LateWriteTime = 1_500_000_000;

    private const string TooShort = "The fault ended before it had any effect. Run it again, and let it last.";

    /// <summary>Returns null until the fault has ended and every cluster has a leader.</summary>
    public static string? Of(Experiment experiment, IReadOnlyList<Column> columns, IReadOnlyList<ExperimentFigures> figures, long now)
    {
        if (experiment.IsSurprise)
        {
            return experiment.Fault.Kind == FaultKind.KillLeader
                ? "This time, yes: its connection closed, and a new one was refused. A freeze and a partition would have looked alike."
                : "No. A freeze and a partition produce the same evidence, and only a crash is certain. How sure were you?";
        }

        if (experiment.Ended is not { } ended || figures.Any(mode => mode.IsVacant))
        {
            return null;
        }

        if (figures.Any(mode => mode.IsDisturbed))
        {
            return "This result is disturbed: a cluster had no leader for longer than this fault explains. The machine was probably " +
                "busy. Run it again.";
        }

        if (experiment.Fault.IsAboutFence)
        {
            return OfLateWrites(figures, isOverdue: now - ended > LateWriteTime);
        }

        var (from, until) = (experiment.Began, experiment.Next ?? long.MaxValue);
        var automatic = figures.First(mode => mode.Mode == PromotionMode.Automatic.Key);
        var (isReplaced, isRequested) = (automatic.Replacements > 0, columns.Any(column => column.State.HadRequest(from, until)));
        return experiment.Fault.Kind switch
        {
            FaultKind.KillLeader =>
                "The leader’s connection closed, and a new one was refused. What can an operator add to that proof of a crash?",
            FaultKind.HangLeader or FaultKind.HangWriting or FaultKind.CutLeader or FaultKind.FlapLeader when !isReplaced => TooShort,
            FaultKind.HangLeader when experiment.Seconds > ExperimentFigures.FalseWithinSeconds =>
                $"The leader was away for {experiment.Seconds} s, so replacing it was right. Could you have known that?",
            FaultKind.HangLeader =>
                $"The leader was back after {experiment.Seconds} s, so its replacement was false. But waiting costs downtime.",
            FaultKind.CutLeader when columns.Any(column => column.Ledger.HasOverlap(from, until)) =>
                "Two leaders overlapped. This is a bug: please report it.",
            FaultKind.CutLeader => "No. The old leader stopped before the next one started: their terms never overlap.",
            FaultKind.FlapLeader when automatic.Replacements < FaultInjector.FlapCount =>
                $"No. It failed over {automatic.Replacements} of {FaultInjector.FlapCount} times in this run.",
            FaultKind.FlapLeader =>
                "Yes, although another promotion does not fix the network. A limit would hand that case to an operator.",
            FaultKind.HangCoordinator or FaultKind.KillCoordinator => OfElections(experiment, columns, figures),
            FaultKind.LoseMajority when automatic.WithoutLeaderSeconds == 0 => TooShort,
            FaultKind.LoseMajority =>
                "No. It cannot know whether the others have replaced it, so it stops. A majority was enough to resume.",
            FaultKind.StopLeader when isRequested =>
                "Yes, because stopping a process does not choose its successor. Handing over first avoids the request.",
            FaultKind.StopLeader => "No request was seen in this run. Run it again.",
            FaultKind.HandOverAndStop when isRequested => "This time, yes: a cluster opened a request despite the handover.",
            FaultKind.HandOverAndStop => "No. An operator's handover counts as the approval.",
            FaultKind.HangWriting when HasWorkedAfterPromotion(columns.First(column => column.Mode.Key == automatic.Mode), from, ended) =>
                "This time, yes: the leader was frozen without the lock. Run it again.",
            FaultKind.HangWriting =>
                "No. A lock blocks the successor while its holder is frozen. That is why fencing compares terms instead.",
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader when isReplaced =>
                "This time, yes: no renewal succeeded for a whole lease.",
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader =>
                "No. The leader stays as long as one renewal succeeds within each lease, however slowly it works.",
            _ when columns.Any(column => column.Counter.Lost > 0) => "A task was lost. This is a bug: please report it.",
            _ => "No. The term and all acknowledged tasks are on disk, so the work continues where it stopped.",
        };
    }

    /// <summary>Concludes from the elections of all clusters whether they had to wait for a timeout.</summary>
    public static string OfCrash(IReadOnlyList<Replay> replays)
    {
        if (replays.Any(replay => !replay.BeganWithCrash))
        {
            return "This time, yes: an election began before the crash was confirmed. Step through its replay.";
        }

        return replays.Any(replay => replay.HadTimerOrPreVote)
            ? "No. The confirmed crash started the election at once. Only a later round had a timer or a pre-vote."
            : "No. Its connection closed, and a new one was refused, so the members skipped the timer and the pre-vote.";
    }

    private static string? OfLateWrites(IReadOnlyList<ExperimentFigures> figures, bool isOverdue)
    {
        if (figures.Any(mode => mode.LateWrites.Accepted > 0))
        {
            return "Yes. The old leader had already checked its lease, so it wrote when it resumed, and a task was done twice. " +
                "An approved successor has the same risk.";
        }

        if (figures.Any(mode => mode.LateWrites.Rejected > 0))
        {
            return "Yes. The late write carried an older term than the database had stored, so it was rejected. " +
                "An approved successor has the same risk, and also needs the fence.";
        }

        return isOverdue ? "No late write occurred this time. It takes a replaced leader with a write pending. Run it again." : null;
    }

    private static string OfElections(Experiment experiment, IReadOnlyList<Column> columns, IReadOnlyList<ExperimentFigures> figures)
    {
        var until = experiment.Next ?? long.MaxValue;
        Replay[] replays = [.. columns.Select(column => column.FindReplay(experiment.Began, until)).OfType<Replay>()];
        if (replays.Length < columns.Count)
        {
            return TooShort;
        }

        if (experiment.Fault.Kind == FaultKind.KillCoordinator)
        {
            return OfCrash(replays);
        }

        return figures.Any(mode => mode.WithoutLeaderSeconds > 0)
            ? "This time, yes: the election took longer than the lease."
            : "No. The members elected a coordinator before the lease expired. Only Raft's term rose.";
    }

    private static bool HasWorkedAfterPromotion(Column column, long from, long ended) =>
        column.Work.DoneBetween(column.Ledger.Vacancies(from, ended)[0].Until, ended - ResumeTime) > 0;
}
