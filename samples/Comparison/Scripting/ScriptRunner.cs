using Comparison.Columns;
using Comparison.Faults;
using Comparison.Measuring;
using Comparison.Modes;
using Comparison.Reporting;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Comparison.Scripting;

/// <summary>
/// Runs scenarios unattended, in sequence, on the same clusters. Each fault is injected into all modes at the same time, and each scenario
/// starts once all clusters are healthy and stable again.
/// </summary>
internal sealed class ScriptRunner(ScenarioFile script, IReadOnlyList<PromotionMode> modes, int seed, Action<string> report)
    : IAsyncDisposable
{
    private static readonly TimeSpan WorkTimeout = TimeSpan.FromSeconds(120);

    /// <summary>The time that the plots show before the fault.</summary>
    private static readonly TimeSpan Prelude = TimeSpan.FromSeconds(2.5);

    private static readonly TimeSpan DelayLimit = TimeSpan.FromSeconds(1);

    /// <summary>Violations already reported. The complete records are rechecked after each scenario.</summary>
    private readonly HashSet<string> _reported = [];

    private IReadOnlyList<Column> _columns = [];

    /// <summary>Runs one scenario.</summary>
    /// <exception cref="DispatchClusterException">The clusters did not start.</exception>
    /// <exception cref="TimeoutException">A member did not respond in time.</exception>
    public async Task<ScenarioOutcome> RunAsync(Scenario scenario, CancellationToken cancellationToken)
    {
        report(
            $"{scenario.Name}: {FaultCatalog.Of(scenario.Fault).Key} for {scenario.Duration.TotalSeconds} s" +
            $"{(scenario.Night ? ", at night" : "")}");
        try
        {
            await MakeReadyAsync(cancellationToken);
            await Task.Delay(Prelude, TimeProvider.System, cancellationToken);
            var modeOutcomes = await Task.WhenAll(_columns.Select(column => ObserveAsync(column, scenario, cancellationToken)));
            foreach (var outcome in modeOutcomes)
            {
                report(
                    $"  {outcome.Mode,-10} {Words.WithoutLeader(outcome),8} without a leader, " +
                    $"{outcome.LeaderChanges} leader changes, {outcome.FalsePromotions} false promotions, " +
                    $"{outcome.OperatorActions} approvals, {outcome.TasksLost} tasks lost");
            }

            return new ScenarioOutcome(
                scenario.Name,
                FaultCatalog.Of(scenario.Fault).Key,
                scenario.Says,
                scenario.Duration.TotalSeconds,
                scenario.Observe.TotalSeconds,
                scenario.Night,
                scenario.PerYear,
                modeOutcomes);
        }
        catch
        {
            // Make the next scenario start with new clusters.
            await DisposeAsync();
            throw;
        }
    }

    /// <summary>Shuts down the clusters.</summary>
    public async ValueTask DisposeAsync()
    {
        var columns = _columns;
        _columns = [];
        await Task.WhenAll(columns.Select(column => column.DisposeAsync().AsTask()));
    }

    /// <summary>
    /// Reuses the previous scenario's clusters once they are stable. Starts new ones at first, or if they do not recover.
    /// </summary>
    private async Task MakeReadyAsync(CancellationToken cancellationToken)
    {
        if (_columns.Count > 0)
        {
            try
            {
                await new StartupGate(_columns, Indented) { IsForMeasuring = true }.RunAgainAsync(cancellationToken);
                return;
            }
            catch (DispatchClusterException error)
            {
                Indented($"Restarting the clusters: {error.Message.Split('\n')[0].Trim()}");
                await DisposeAsync();
            }
        }

        _columns = [.. modes.Select(mode => new Column(mode, script.Workload))];
        await new StartupGate(_columns, Indented) { IsForMeasuring = true }.RunAsync(cancellationToken);

        void Indented(string text) => report($"  {text}");
    }

    private async Task<ModeOutcome> ObserveAsync(Column column, Scenario scenario, CancellationToken cancellationToken)
    {
        using var stopOperator = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

        // Seed by scenario, so that every mode gets the same reaction times.
        var simulated = new SimulatedOperator(column, script.Operator, scenario.Night, new Random(HashCode(scenario.Name)));
        var operating = simulated.RunAsync(stopOperator.Token);
        column.TimerDelay.TakeMax();
        var from = BootClock.NowNanoseconds;
        await Task.WhenAll(
            column.Faults.ApplyAsync(scenario.Fault, scenario.Duration, cancellationToken),
            Task.Delay(scenario.Observe, TimeProvider.System, cancellationToken));
        var until = BootClock.NowNanoseconds;
        var maxDelay = column.TimerDelay.TakeMax();
        await stopOperator.CancelAsync();
        await operating;

        // Allow one more polling interval for the members' last records to be read.
        await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, cancellationToken);
        var vacancies = column.Ledger.Vacancies(from, until).Where(vacancy => vacancy.Began < until).ToArray();
        var verdict = await FinishAsync(column, cancellationToken);
        return ToOutcome(column, vacancies, simulated, verdict, from, until) with { MostLateSeconds = maxDelay.TotalSeconds };
    }

    private ModeOutcome ToOutcome(
        Column column, IReadOnlyList<Vacancy> vacancies, SimulatedOperator simulated, TaskVerdict verdict, long from, long until)
    {
        var samples = column.Work.Since(0);
        var watched = samples.Where(sample => sample.At >= from && sample.At <= until).ToArray();
        return new ModeOutcome
        {
            Mode = column.Mode.Key,
            Vacancies = [.. vacancies.Select(vacancy => ToFigure(vacancy, simulated.Actions))],
            TasksDone = watched.Length > 0 ? watched[^1].Done - watched[0].Done : 0,
            TasksDelayed = WorkLog.CountDelayed(samples, DelayLimit),
            TasksAcknowledged = verdict.Acknowledged,
            TasksLost = verdict.Lost,
            RecordedTwice = verdict.Counts.RecordedTwice,
            RefusedWrites = verdict.Counts.RefusedWrites,
            LeaderChanges = vacancies.Count(vacancy => vacancy.ByAnother),
            Requests = simulated.Actions.Count,
            OperatorActions = simulated.Actions.Count(action => action.ApprovedAt is not null),
            ReactionSeconds =
                [.. simulated.Actions.Where(action => action.ApprovedAt is not null).Select(action => action.ReactionSeconds!.Value)],
            DonePerSecond = column.Work.PerSecond(until, (int)Math.Round((until - from) / 1e9) + 2),
            Violations = NewViolations(column),
        };
    }

    private IReadOnlyList<string> NewViolations(Column column)
    {
        var found = RecordChecker.Check(TaskDispatchOptions.Election, MemberRecordReader.ReadDirectory(column.Cluster.RecordDirectory))
            .Violations;
        lock (_reported)
        {
            return [.. found.Where(violation => _reported.Add($"{column.Mode.Key}: {violation}"))];
        }
    }

    private VacancyFigure ToFigure(Vacancy vacancy, IReadOnlyList<OperatorAction> actions)
    {
        var request = actions.FirstOrDefault(action => action.SeenAt >= vacancy.Began && action.SeenAt <= vacancy.Until);
        var approved = request?.ApprovedAt is { } at && at <= vacancy.Until ? at : (long?)null;
        var end = vacancy switch
        {
            { After: null } => VacancyEnd.Open,
            { ByAnother: false } => VacancyEnd.Returned,
            { WasPlanned: true } => VacancyEnd.HandedOver,
            _ => approved is null ? VacancyEnd.Automatic : VacancyEnd.Approved,
        };
        return new VacancyFigure(end, vacancy.Seconds)
        {
            AskedAfterSeconds = (request?.SeenAt - vacancy.Began) / 1e9,
            OperatorSeconds = approved is null ? 0 : (approved.Value - request!.SeenAt) / 1e9,
            OldLeaderBackAfterSeconds = vacancy.ByAnother && !vacancy.WasPlanned ? vacancy.BackAfterSeconds : null,
            IsFalse = vacancy.IsFalse(script.Year.FalseWithinSeconds),
        };
    }

    /// <summary>Waits for the remaining tasks. The measurement is over, so pending promotion requests are approved immediately.</summary>
    private static async Task<TaskVerdict> FinishAsync(Column column, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var operating = new SimulatedOperator(column, new OperatorSettings(0, 0), night: false, new Random(0)).RunAsync(stop.Token);
        var verdict = await column.FinishWorkAsync(WorkTimeout);

        // Wait for one more sample, so that the last tasks are not counted as delayed.
        await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, cancellationToken);
        await stop.CancelAsync();
        await operating;
        return verdict;
    }

    /// <summary>A stable hash. <see cref="string.GetHashCode()"/> differs between runs.</summary>
    private int HashCode(string text) => text.Aggregate(seed, (hash, character) => unchecked((hash * 31) + character));
}
