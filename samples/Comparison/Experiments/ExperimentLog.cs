using System.Runtime.Versioning;
using Comparison.Columns;
using Comparison.Faults;
using TaskDispatch.Records;

namespace Comparison.Experiments;

/// <summary>The experiments since the last reset, with their results. Thread-safe.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class ExperimentLog(IReadOnlyList<Column> columns)
{
    private readonly Lock _lock = new();
    private readonly List<Experiment> _experiments = [];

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

    /// <summary>Whether a surprise is active and still undecided in some cluster, so that its fault must stay hidden.</summary>
    public bool IsSecret
    {
        get
        {
            lock (_lock)
            {
                return _experiments is [.., var last] && IsSecretNow(last);
            }
        }
    }

    public void Begin(FaultInfo fault, bool isSurprise, double seconds, IReadOnlyDictionary<string, double> predictions)
    {
        var now = BootClock.NowNanoseconds;
        lock (_lock)
        {
            if (_experiments is [.., var last])
            {
                _experiments[^1] = last with { Next = now };
            }

            _experiments.Add(new Experiment(_experiments.Count + 1, fault, seconds, predictions, now) { IsSurprise = isSurprise });
        }
    }

    /// <summary>Records the end of the last experiment's fault.</summary>
    /// <param name="isEarly">Whether it was ended early, in which case the result shows the actual duration.</param>
    public void End(bool isEarly)
    {
        var now = BootClock.NowNanoseconds;
        lock (_lock)
        {
            var last = _experiments[^1];
            _experiments[^1] = last with { Ended = now, Seconds = isEarly ? Math.Ceiling((now - last.Began) / 1e9) : last.Seconds };
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            _experiments.Clear();
            _final.Clear();
        }
    }

    /// <summary>Returns the results with the votes cast during each experiment.</summary>
    /// <param name="votes">The time of each vote in nanoseconds, and whether it was an approval.</param>
    public IReadOnlyList<ClassResult> Results(IReadOnlyList<(long At, bool Approves)> votes)
    {
        lock (_lock)
        {
            return
            [
                .. _experiments.Select(experiment =>
                {
                    var own = votes.Where(vote => vote.At >= experiment.Began && vote.At < (experiment.Next ?? long.MaxValue)).ToArray();
                    return new ClassResult(Result(experiment), own.Count(vote => vote.Approves), own.Count(vote => !vote.Approves));
                }),
            ];
        }
    }

    public IReadOnlyList<ExperimentResult> Results()
    {
        lock (_lock)
        {
            return [.. _experiments.Select(Result)];
        }
    }

    /// <summary>Counts the vacancies that no fault explains, which indicate an overloaded machine.</summary>
    public int CountUnasked()
    {
        var (now, experiments) = (BootClock.NowNanoseconds, All);
        return columns.Sum(column => column.Ledger.Vacancies(column.CountedFrom, now).Count(vacancy =>
            vacancy.Began >= column.CountedFrom && !experiments.Any(experiment => ExperimentFigures.Belongs(experiment, vacancy))));
    }

    /// <summary>A surprise is revealed when every cluster has a leader again or the fault ends.</summary>
    private bool IsSecretNow(Experiment experiment) =>
        experiment is { IsSurprise: true, Ended: null }
        && columns.Any(column => !column.Ledger.Vacancies(experiment.Began, BootClock.NowNanoseconds)
            .Any(vacancy => vacancy.Began >= experiment.Began && vacancy.After is not null));

    private ExperimentResult Result(Experiment experiment)
    {
        if (_final.TryGetValue(experiment.Number, out var final))
        {
            return final;
        }

        var now = BootClock.NowNanoseconds;
        var isSecret = IsSecretNow(experiment);
        var result = new ExperimentResult(
            experiment.Number,
            isSecret ? Surprise.Info.Key : experiment.Fault.Key,
            isSecret ? Surprise.Info.Title : experiment.Fault.Title,
            experiment.IsSurprise,
            experiment.Fault.HasChoice || experiment.IsSurprise ? experiment.Seconds : null,
            [.. columns.Select(column => ExperimentFigures.Of(experiment, column, column.Ledger.Vacancies(column.CountedFrom, now)))]);
        if (experiment.Next is not null && !result.Modes.Any(mode => mode.IsVacant))
        {
            _final[experiment.Number] = result;
        }

        return result;
    }
}
