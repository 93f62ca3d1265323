using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;
using Comparison.Replaying;

namespace Comparison.Experiments;

/// <summary>
/// Describes what an experiment showed, from what the members recorded. Each text must be clear without the question and the plots,
/// which a phone or the projector may not show.
/// </summary>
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
                ? "This time, the evidence was enough to decide: the leader’s connection closed, and a new one was refused. " +
                    "Only a crash is that certain."
                : "The evidence was not enough to decide: a freeze and a partition look the same, and only a crash is certain. " +
                    "How sure were you?";
        }

        if (experiment.Ended is not { } ended || figures.Any(mode => mode.IsVacant))
        {
            return null;
        }

        var (from, until) = (experiment.Began, experiment.Next ?? long.MaxValue);
        if (columns.Any(column => column.HadFailedHandover(from, until)))
        {
            return "This result is disturbed: the handover before the fault failed. The machine was probably busy. Run it again.";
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

        var automatic = figures.First(mode => mode.Mode == PromotionMode.Automatic.Key);
        var (isReplaced, isRequested) = (automatic.Replacements > 0, columns.Any(column => column.State.HadRequest(from, until)));
        return experiment.Fault.Kind switch
        {
            FaultKind.KillLeader =>
                "The leader’s connection closed, and a new one was refused. What can an operator add to that proof of a crash?",
            FaultKind.HangLeader or FaultKind.HangWriting or FaultKind.CutLeader or FaultKind.FlapLeader when !isReplaced => TooShort,
            FaultKind.HangLeader => OfFreeze(experiment),
            FaultKind.CutLeader when columns.Any(column => column.Ledger.HasOverlap(from, until)) =>
                "Two leaders overlapped. This is a bug: please report it.",
            FaultKind.CutLeader => "There were never two leaders: the partitioned leader stopped before its successor started.",
            FaultKind.FlapLeader when automatic.Replacements < FaultInjector.FlapCount =>
                $"The automatic cluster failed over in only {automatic.Replacements} of {FaultInjector.FlapCount} partitions in this run.",
            FaultKind.FlapLeader =>
                "The automatic cluster failed over every time, although a promotion does not fix the network. " +
                "A limit would hand that case to an operator.",
            FaultKind.HangCoordinator or FaultKind.KillCoordinator => OfElections(experiment, columns, figures),
            FaultKind.LoseMajority when automatic.WithoutLeaderSeconds == 0 => TooShort,
            FaultKind.LoseMajority =>
                "A healthy leader stops without a majority, because it cannot know whether it was replaced. " +
                "The work resumed once a majority was back.",
            FaultKind.StopLeader when isRequested =>
                "A graceful shutdown needed approval, because stopping a process does not choose its successor. " +
                "Handing over first avoids the request.",
            FaultKind.StopLeader => "No cluster opened a promotion request in this run. Run it again.",
            FaultKind.HandOverAndStop when isRequested => "This time, a cluster opened a promotion request despite the handover.",
            FaultKind.HandOverAndStop => "No cluster opened a promotion request, because an operator's handover counts as the approval.",
            FaultKind.HangWriting when HasWorkedAfterPromotion(columns.First(column => column.Mode.Key == automatic.Mode), from, ended) =>
                "This time, the automatic cluster’s new leader could work, because the old one was frozen without the lock. Run it again.",
            FaultKind.HangWriting =>
                "The frozen leader’s database lock blocked its successor. That is why fencing compares terms instead of holding a lock.",
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader when isReplaced =>
                "This time, the automatic cluster replaced its leader, because no renewal succeeded for a whole lease.",
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader =>
                "The automatic cluster kept its leader. A leader stays as long as one renewal succeeds within each lease, " +
                "however slowly it works.",
            _ when columns.Any(column => column.Counter.Lost > 0) => "A task was lost. This is a bug: please report it.",
            _ => "No task was lost. The term and all acknowledged tasks are on disk, so the work continues where it stopped.",
        };
    }

    /// <summary>Concludes from the elections of all clusters whether they had to wait for a timeout.</summary>
    public static string OfCrash(IReadOnlyList<Replay> replays)
    {
        if (replays.Any(replay => !replay.BeganWithCrash))
        {
            return "This time, an election waited for a timeout, because the coordinator’s crash was not yet confirmed. " +
                "Step through its replay.";
        }

        return replays.Any(replay => replay.HadTimerOrPreVote)
            ? "The coordinator’s confirmed crash started the election at once. Only a later round had a timer or a pre-vote."
            : "The coordinator’s connection closed, and a new one was refused, so the members skipped the timer and the pre-vote.";
    }

    private static string OfFreeze(Experiment experiment)
    {
        var back = FormattableString.Invariant(
            $"The frozen leader was {(experiment.IsEndedEarly ? "due back" : "back")} after {experiment.Seconds} s");
        return experiment.Seconds > ExperimentFigures.FalseWithinSeconds
            ? $"{back}, so the automatic cluster was right to replace it. Could you have known that?"
            : $"{back}, so the automatic cluster’s promotion was false. But waiting for the leader costs downtime.";
    }

    private static string? OfLateWrites(IReadOnlyList<ExperimentFigures> figures, bool isOverdue)
    {
        if (figures.Any(mode => mode.LateWrites.Accepted > 0))
        {
            return "A replaced leader changed the data: it had checked its lease before the freeze, so a task was done twice. " +
                "An approved successor has the same risk.";
        }

        if (figures.Any(mode => mode.LateWrites.Rejected > 0))
        {
            return "The old leader’s late write had an older term than the database, so it was rejected. " +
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
            ? "This time, the work was interrupted, because electing a coordinator took longer than the lease."
            : "The work continued, because the members elected a new coordinator before the leader’s lease expired. Only Raft's term rose.";
    }

    private static bool HasWorkedAfterPromotion(Column column, long from, long ended) =>
        column.Work.DoneBetween(column.Ledger.Vacancies(from, ended)[0].Until, ended - ResumeTime) > 0;
}
