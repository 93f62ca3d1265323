using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;
using Comparison.Replaying;

namespace Comparison.Experiments;

/// <summary>What an experiment showed, derived from what the members recorded.</summary>
/// <param name="Answer">The answer to its yes-or-no question, or null if it has none or this run did not decide it.</param>
/// <param name="Text">The explanation.</param>
internal sealed record Conclusion(bool? Answer, string Text)
{
    /// <summary>The end of a fault is recorded a moment after the work has resumed.</summary>
    private const long ResumeTime = 500_000_000;

    private static readonly Conclusion TooShort = new(null, "The fault ended before it had any effect. Run it again, and let it last.");

    /// <summary>Returns null until the fault has ended and every cluster has a leader.</summary>
    public static Conclusion? Of(Experiment experiment, IReadOnlyList<Column> columns, IReadOnlyList<ExperimentFigures> figures)
    {
        if (experiment.IsSurprise)
        {
            return experiment.Fault.Kind == FaultKind.KillLeader
                ? new(true, "This time, yes: a refused connection identifies a crash. A freeze and a partition would have looked alike.")
                : new(false, "No. A freeze and a partition produce the same evidence, and only a crash is certain. How sure were you?");
        }

        if (experiment.Ended is not { } ended || figures.Any(mode => mode.IsVacant))
        {
            return null;
        }

        var (from, until) = (experiment.Began, experiment.Next ?? long.MaxValue);
        var automatic = figures.First(mode => mode.Mode == PromotionMode.Automatic.Key);
        var (isReplaced, isRequested) = (automatic.Replacements > 0, columns.Any(column => column.State.HadRequest(from, until)));
        return experiment.Fault.Kind switch
        {
            FaultKind.KillLeader =>
                new(null, "A refused connection proves that the process has exited. What can an operator add to that evidence?"),
            FaultKind.HangLeader or FaultKind.HangWriting or FaultKind.CutLeader or FaultKind.FlapLeader when !isReplaced => TooShort,
            FaultKind.HangLeader when experiment.Seconds > ExperimentFigures.FalseWithinSeconds =>
                new(true, $"The leader was away for {experiment.Seconds} s, so replacing it was right. Could you have known that?"),
            FaultKind.HangLeader =>
                new(false, $"The leader was back after {experiment.Seconds} s, so its replacement was false. But waiting costs downtime."),
            FaultKind.CutLeader when columns.Any(column => column.Ledger.HasOverlap(from, until)) =>
                new(true, "Two leaders overlapped. This is a bug: please report it."),
            FaultKind.CutLeader => new(false, "No. The old leader stopped before the next one started: their terms never overlap."),
            FaultKind.FlapLeader when automatic.Replacements < FaultInjector.FlapCount =>
                new(false, $"No. It failed over {automatic.Replacements} of {FaultInjector.FlapCount} times in this run."),
            FaultKind.FlapLeader =>
                new(true, "Yes, although another promotion does not fix the network. A limit would hand that case to an operator."),
            FaultKind.HangCoordinator or FaultKind.KillCoordinator => OfElections(experiment, columns, figures),
            FaultKind.LoseMajority when automatic.WithoutLeaderSeconds == 0 => TooShort,
            FaultKind.LoseMajority =>
                new(false, "No. It cannot know whether the others have replaced it, so it stops. A majority was enough to resume."),
            FaultKind.StopLeader when isRequested =>
                new(true, "Yes, because stopping a process does not choose its successor. Handing over first avoids the request."),
            FaultKind.StopLeader => new(null, "No request was seen in this run. Run it again."),
            FaultKind.HandOverAndStop when isRequested => new(true, "This time, yes: a cluster opened a request despite the handover."),
            FaultKind.HandOverAndStop => new(false, "No. An operator's handover counts as the approval."),
            FaultKind.HangWriting when HasWorkedAfterPromotion(columns.First(column => column.Mode.Key == automatic.Mode), from, ended) =>
                new(true, "This time, yes: the leader was frozen without the lock. Run it again."),
            FaultKind.HangWriting =>
                new(false, "No. A lock blocks the successor while its holder is frozen. That is why fencing compares terms instead."),
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader when isReplaced =>
                new(true, "This time, yes: no renewal succeeded for a whole lease."),
            FaultKind.LossyLinks or FaultKind.SlowLinks or FaultKind.OverloadLeader =>
                new(false, "No. The leader stays as long as one renewal succeeds within each lease, however slowly it works."),
            _ when columns.Any(column => column.Counted?.Lost > 0) => new(true, "A task was lost. This is a bug: please report it."),
            _ => new(false, "No. The term and all acknowledged tasks are on disk, so the work continues where it stopped."),
        };
    }

    /// <summary>Concludes from the elections of all clusters whether they had to wait for a timeout.</summary>
    public static Conclusion OfCrash(IReadOnlyList<Replay> replays)
    {
        if (replays.Any(replay => !replay.BeganWithCrash))
        {
            return new(true, "This time, yes: an election began before the crash was confirmed. Step through its replay.");
        }

        return replays.Any(replay => replay.HadTimerOrPreVote)
            ? new(false, "No. A refused connection started the election at once. Only a later round had a timer or a pre-vote.")
            : new(false, "No. A refused connection proved the crash, so the members skipped the timer and the pre-vote.");
    }

    private static Conclusion OfElections(Experiment experiment, IReadOnlyList<Column> columns, IReadOnlyList<ExperimentFigures> figures)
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
            ? new(true, "This time, yes: the election took longer than the lease.")
            : new(false, "No. The members elected a coordinator before the lease expired. Only Raft's term rose.");
    }

    private static bool HasWorkedAfterPromotion(Column column, long from, long ended) =>
        column.Work.DoneBetween(column.Ledger.Vacancies(from, ended)[0].Until, ended - ResumeTime) > 0;
}
