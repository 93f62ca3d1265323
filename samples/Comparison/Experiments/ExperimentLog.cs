using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;

namespace Comparison.Experiments;

/// <summary>The experiments since the last reset, with their results. All times are in nanoseconds. Thread-safe.</summary>
internal sealed class ExperimentLog(IReadOnlyList<Column> columns)
{
    private readonly Lock _lock = new();
    private readonly List<Experiment> _experiments = [];

    /// <summary>For each experiment, the late writes of each column at its start.</summary>
    private readonly List<LateWrites[]> _lateWritesAtStart = [];

    /// <summary>Results that can no longer change, by number.</summary>
    private readonly Dictionary<int, ExperimentResult> _final = [];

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

    public void Begin(FaultInfo fault, bool isSurprise, double seconds, IReadOnlyDictionary<string, double> predictions, long now)
    {
        lock (_lock)
        {
            if (_experiments is [.., var last])
            {
                _experiments[^1] = last with { Next = now };
            }

            _experiments.Add(new Experiment(_experiments.Count + 1, fault, seconds, predictions, now) { IsSurprise = isSurprise });
            _lateWritesAtStart.Add(CountLateWrites());
        }
    }

    /// <summary>
    /// Moves the start of the last experiment, whose fault had to be prepared. A preparation that went wrong stays in the result.
    /// </summary>
    public void Postpone(long now)
    {
        lock (_lock)
        {
            var last = _experiments[^1];
            if (columns.All(column => column.Leader is not null && !column.HadFailedHandover(last.Began, now)))
            {
                _experiments[^1] = last with { Began = now };
            }
        }
    }

    /// <summary>Records the end of the last experiment's fault.</summary>
    /// <param name="isEarly">Whether the teacher ended it before its duration had elapsed.</param>
    /// <param name="now">The current time.</param>
    public void End(bool isEarly, long now)
    {
        lock (_lock)
        {
            _experiments[^1] = _experiments[^1] with { Ended = now, IsEndedEarly = isEarly };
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

    /// <summary>Returns the results with each phone's last vote during each experiment.</summary>
    /// <param name="votes">The phone, the time and the choice of each vote.</param>
    /// <param name="now">The current time.</param>
    public IReadOnlyList<ClassResult> Results(IReadOnlyList<(string Phone, long At, Choice Choice)> votes, long now)
    {
        lock (_lock)
        {
            return
            [
                .. _experiments.Select(experiment =>
                {
                    var own = votes.Where(vote => vote.At >= experiment.Began && vote.At < (experiment.Next ?? long.MaxValue))
                        .OrderByDescending(vote => vote.At)
                        .DistinctBy(vote => vote.Phone)
                        .ToArray();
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

    private LateWrites[] CountLateWrites() => [.. columns.Select(column => column.Counter.LateWrites)];

    private ExperimentResult Result(Experiment experiment, long now)
    {
        if (_final.TryGetValue(experiment.Number, out var final))
        {
            return final;
        }

        var number = experiment.Number;
        if (IsSecret(experiment, now))
        {
            ExperimentFigures[] hidden = [.. columns.Select(column => ExperimentFigures.Hidden(experiment, column.Mode.Key))];
            return new ExperimentResult(number, Surprise.Info.Key, Surprise.Info.Title, IsSurprise: true, hidden) { IsSecret = true };
        }

        var (before, after) = (_lateWritesAtStart[number - 1], _lateWritesAtStart.ElementAtOrDefault(number) ?? CountLateWrites());
        ExperimentFigures[] figures =
            [.. columns.Select((column, index) => ExperimentFigures.Of(experiment, column, after[index].Since(before[index]), now))];
        var result = new ExperimentResult(number, experiment.Fault.Key, experiment.Title, experiment.IsSurprise, figures)
        {
            Conclusion = Conclusion.Of(experiment, columns, figures, now),
        };

        // A promotion can still turn out to be false after the next experiment has started.
        if (now - experiment.Next > ExperimentFigures.FalseWithinSeconds * 1e9 && !figures.Any(mode => mode.IsVacant))
        {
            _final[number] = result;
        }

        return result;
    }
}
