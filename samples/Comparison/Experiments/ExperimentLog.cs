using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;

namespace Comparison.Experiments;

/// <summary>The experiments since the last reset, with their results. All times are in nanoseconds. Thread-safe.</summary>
internal sealed class ExperimentLog(IReadOnlyList<Column> columns)
{
    /// <summary>How long a resumed leader may need to send its pending write.</summary>
    private const long LateWriteTime = 1_500_000_000;

    private readonly Lock _lock = new();
    private readonly List<Experiment> _experiments = [];

    /// <summary>For each experiment, the late writes of each column at its start.</summary>
    private readonly List<LateWrites[]> _lateWritesAtStart = [];

    /// <summary>Results that can no longer change, by number.</summary>
    private readonly Dictionary<int, ExperimentResult> _final = [];

    private bool _hasFence = true;

    public IReadOnlyList<Experiment> All
    {
        get
        {
            lock (_lock)
            {
                return [.. _experiments];
            }
        }
    }

    /// <summary>Returns the surprise on which the class has yet to decide, or null.</summary>
    public Experiment? FindSecret(long now) => All is [.., var last] && IsSecret(last, now) ? last : null;

    public void Begin(
        FaultInfo fault,
        bool isSurprise,
        double seconds,
        IReadOnlyDictionary<string, double> predictions,
        long now,
        Question? question = null)
    {
        lock (_lock)
        {
            if (_experiments is [.., var last])
            {
                _experiments[^1] = last with { Next = now };
            }

            _experiments.Add(new Experiment(_experiments.Count + 1, fault, seconds, predictions, now)
            {
                IsSurprise = isSurprise,
                HasFence = _hasFence,
                Question = question,
            });
            _lateWritesAtStart.Add(CountLateWrites());
        }
    }

    /// <summary>Moves the start of the last experiment, whose fault had to be prepared.</summary>
    public void Postpone(long now)
    {
        lock (_lock)
        {
            _experiments[^1] = _experiments[^1] with { Began = now };
        }
    }

    /// <summary>Records the end of the last experiment's fault.</summary>
    /// <param name="isEarly">Whether it was ended early, in which case the result shows the actual duration.</param>
    /// <param name="now">The current time.</param>
    public void End(bool isEarly, long now)
    {
        lock (_lock)
        {
            var last = _experiments[^1];
            _experiments[^1] = last with { Ended = now, Seconds = isEarly ? Math.Ceiling((now - last.Began) / 1e9) : last.Seconds };
        }
    }

    /// <summary>Records that the fence was switched. Experiments whose fault has ended are not affected.</summary>
    public void SetFence(bool isOn)
    {
        lock (_lock)
        {
            _hasFence = isOn;
            if (!isOn && _experiments is [.., { Ended: null } active])
            {
                _experiments[^1] = active with { HasFence = false };
            }
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            _experiments.Clear();
            _lateWritesAtStart.Clear();
            _final.Clear();
        }
    }

    /// <summary>Returns the results with the votes cast during each experiment.</summary>
    /// <param name="votes">The time and the choice of each vote.</param>
    /// <param name="now">The current time.</param>
    public IReadOnlyList<ClassResult> Results(IReadOnlyList<(long At, Choice Choice)> votes, long now)
    {
        lock (_lock)
        {
            return
            [
                .. _experiments.Select(experiment =>
                {
                    var own = votes.Where(vote => vote.At >= experiment.Began && vote.At < (experiment.Next ?? long.MaxValue)).ToArray();
                    return new ClassResult(Result(experiment, now), Count(Choice.Approve), Count(Choice.Reject), Count(Choice.Wait));

                    int Count(Choice choice) => own.Count(vote => vote.Choice == choice);
                }),
            ];
        }
    }

    public IReadOnlyList<ExperimentResult> Results(long now)
    {
        lock (_lock)
        {
            return [.. _experiments.Select(experiment => Result(experiment, now))];
        }
    }

    /// <summary>Counts the vacancies that no fault explains, which indicate an overloaded machine.</summary>
    public int CountUnexplained(long now)
    {
        var experiments = All;
        return columns.Sum(column => column.Ledger.Vacancies(column.CountedFrom, now).Count(vacancy =>
            vacancy.Began >= column.CountedFrom && !vacancy.WasPlanned && !experiments.Any(experiment => experiment.Caused(vacancy))));
    }

    /// <summary>A surprise is revealed when the class's cluster has a leader again, or if the fault ends without a vacancy.</summary>
    private bool IsSecret(Experiment experiment, long now)
    {
        if (experiment is not { IsSurprise: true, Next: null })
        {
            return false;
        }

        var ledger = columns.Single(column => column.Mode == PromotionMode.Approval).Ledger;
        return ledger.Vacancies(experiment.Began, now).FirstOrDefault(experiment.Caused) is { } vacancy
            ? vacancy.After is null
            : experiment.Ended is null;
    }

    /// <summary>The fencing experiment is a freeze without the fence, followed by freezes with it.</summary>
    private bool ShowsFence(Experiment experiment) => _experiments[..experiment.Number].AsEnumerable().Reverse()
        .TakeWhile(run => run is { Fault.Kind: FaultKind.HangLeader, IsSurprise: false })
        .Any(run => !run.HasFence);

    private LateWrites[] CountLateWrites() => [.. columns.Select(column => column.TotalLateWrites)];

    private ExperimentResult Result(Experiment experiment, long now)
    {
        if (_final.TryGetValue(experiment.Number, out var final))
        {
            return final;
        }

        var (number, fault) = (experiment.Number, experiment.Fault);
        var seconds = fault.HasChoice || experiment.IsSurprise ? experiment.Seconds : (double?)null;
        if (IsSecret(experiment, now))
        {
            ExperimentFigures[] hidden = [.. columns.Select(column => ExperimentFigures.Hidden(experiment, column.Mode.Key))];
            var (_, key, title, _) = Surprise.Info;
            return new ExperimentResult(number, key, title, IsSurprise: true, seconds, experiment.HasFence, hidden) { IsSecret = true };
        }

        var (before, after) = (_lateWritesAtStart[number - 1], _lateWritesAtStart.ElementAtOrDefault(number) ?? CountLateWrites());
        ExperimentFigures[] figures =
            [.. columns.Select((column, index) => ExperimentFigures.Of(experiment, column, after[index].Since(before[index]), now))];
        var result = new ExperimentResult(number, fault.Key, fault.Title, experiment.IsSurprise, seconds, experiment.HasFence, figures)
        {
            LacksLateWrite =
                ShowsFence(experiment) && now - experiment.Ended > LateWriteTime && figures.All(mode => mode.LateWrites == default),
            Conclusion = Conclusion.Of(experiment, columns, figures),
            Question = experiment.Question,
        };

        // A promotion can still turn out to be false after the next experiment has started.
        if (now - experiment.Next > ExperimentFigures.FalseWithinSeconds * 1e9 && !figures.Any(mode => mode.IsVacant))
        {
            _final[number] = result;
        }

        return result;
    }
}
