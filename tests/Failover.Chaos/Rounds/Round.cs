using System.Globalization;
using Failover.Chaos.Checks;
using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using TaskDispatch;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>
/// Runs one cluster under load, and injects faults in sequence. After each fault, all members must agree on a leader within a timeout.
/// At the end, all recorded data is checked.
/// </summary>
internal sealed class Round(RoundSettings settings, Action<string> log)
{
    private static readonly TimeSpan FinishBound = TimeSpan.FromSeconds(60);
    private static readonly int[] Sizes = [3, 3, 5];

    private readonly List<Injection> _injections = [];
    private readonly List<string> _violations = [];
    private long _settled;

    /// <summary>False until the members' environment exists, and after a command that sets up a fault has failed.</summary>
    public bool IsSetUp { get; private set; }

    public static string DescribeSetupFailure(Exception error) =>
        $"Cannot set up the faults: {error.Message.Trim().ReplaceLineEndings(" ")}";

    public async Task<RoundResult> RunAsync()
    {
        var random = new Random(settings.Seed);
        var size = settings.OnlyFault is null ? Sizes[random.Next(Sizes.Length)] : Sizes.Min();
        await using var nemesis = await (settings.Also is [] ? Nemeses.CreateAsync(settings, size, random) : MixedNemesis.CreateAsync(settings, size, random));
        await using var arena = new Arena(nemesis.Place, size, settings, [.. nemesis.Settings]);
        IsSetUp = true;
        log(Heading(size, nemesis));
        var began = BootClock.NowNanoseconds;
        string? testFault = null;
        try
        {
            await arena.StartAsync();
            await InjectFaultsAsync(arena, nemesis, BootClock.NowNanoseconds);
        }
        catch (ShellException error)
        {
            IsSetUp = false;
            testFault = DescribeSetupFailure(error);
        }
        catch (Exception error)
        {
            // A harness error is not a violation, but the data recorded so far is still checked.
            testFault = $"{_injections.LastOrDefault()?.Fault.Kind} ({_injections.LastOrDefault()?.Detail}): {error}";
            log($"  HARNESS ERROR {testFault}");
        }

        return await EvaluateAsync(arena, nemesis, began, testFault);
    }

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private string Heading(int size, INemesis nemesis)
    {
        var groups = string.Join(", ", [settings.Group, .. settings.Also]);
        var promotion = settings.Approvals is { } approvals ? $"{approvals} approvals" : "automatic promotion, no operators";
        return string.Join(' ', [$"{groups}, seed {settings.Seed}: {size} members, {promotion}", .. nemesis.Settings]);
    }

    private async Task InjectFaultsAsync(Arena arena, INemesis nemesis, long began)
    {
        var kinds = settings.OnlyFault is { } only ? [only] : nemesis.Kinds;
        foreach (var fault in FaultPlan.Draw(settings.Seed, kinds, Arena.Lease, settings.Length))
        {
            // Even the shortest round injects one fault, so that it cannot pass without testing anything.
            var isTimeUp = _injections.Count > 0 && BootClock.NowNanoseconds - began > settings.Length.TotalMilliseconds * 1e6;
            var hasMore = settings.OnlyFault is null && nemesis.HasMore(arena);
            if (_violations.Count > 0 || (isTimeUp && !hasMore))
            {
                return;
            }

            await arena.PassAsync(fault.Calm);
            var injection = new Injection(fault);
            _injections.Add(injection);
            await nemesis.InjectAsync(arena, injection);
            injection.Healed();
            if (await arena.SettleAsync(injection.HealedNanoseconds) is { } reason)
            {
                _violations.Add(
                    Invariant($"No progress {(BootClock.NowNanoseconds - injection.HealedNanoseconds) / 1e9:F0} s after {fault.Kind} ({injection.Detail}), at a load of {LoadAdjustedTimeout.Load():F0}: ") + reason);
            }

            injection.Settled();
            _settled++;
            _violations.AddRange(injection.Violations);
            var outcome = FaultOutcome.Describe(injection, arena.Cluster.Records.Lines);
            log($"{fault.Number,3}. {fault.Kind} ({injection.Detail}): {outcome}");
        }
    }

    private async Task<RoundResult> EvaluateAsync(Arena arena, INemesis nemesis, long began, string? testFault)
    {
        var ranToEnd = testFault is null;
        if (await arena.Operators.SuspendAsync() is { } unresolved && ranToEnd)
        {
            _violations.Add($"No progress: {unresolved}");
        }

        var timeout = ranToEnd ? LoadAdjustedTimeout.Of(FinishBound) : TimeSpan.Zero;
        var verdict = await arena.Feed.FinishAsync(timeout);

        // Read last, so that the trail includes all earlier events.
        var members = await arena.Operators.ReadAuditAsync(timeout);
        if (members == 0 && ranToEnd)
        {
            _violations.Add("No progress: no member returns its audit trail.");
        }

        var audit = new AuditCheck(arena.Operators.Audit.Lines, arena.Operators.Calls);
        _violations.AddRange([.. audit.Violations, .. arena.Operators.Audit.Disagreements, .. arena.Operators.Violations]);
        arena.Read();
        var report = RecordChecker.Check(TaskDispatchOptions.Election, arena.Cluster.Records.Lines);
        FaultWindow[] windows = [.. _injections.Select(injection => injection.Window)];
        var history = new HistoryCheck(report, windows, audit);
        var attempts = await AttemptLog.ReadAsync(arena.Cluster.ConnectionString);
        _violations.AddRange(history.Violations);
        _violations.AddRange(AttemptCheck.Violations(attempts));
        IReadOnlyCollection<LeadershipOperation> responses = nemesis is IOperationHistory clients ? clients.Responses : [];
        List<IElectionOperation> operations = [.. ElectionHistory.Of(responses, arena.Cluster.Records.Lines), .. CommandOperation.Of(arena.Operators.Calls)];
        if (LinearizabilityCheck.Violation(operations) is { } disorder)
        {
            _violations.Add(disorder);
        }

        // A stored task without a result is late, not lost. The client enqueues one task at a time, so at most one stored task is
        // unacknowledged.
        var lost = Math.Max(0, verdict.Acknowledged - (verdict.Counts.Queued + verdict.Counts.Assigned + verdict.Counts.Done));
        if (lost > 0)
        {
            _violations.Add($"Lost: {lost} of {verdict.Acknowledged} acknowledged tasks are not in the database.");
        }

        if (verdict.Lost > lost && ranToEnd)
        {
            _violations.Add($"No progress: {verdict.Lost - lost} of {verdict.Acknowledged} acknowledged tasks have no result, at a load of {LoadAdjustedTimeout.Load():F0}.");
        }

        if (_violations.Count > 0 || history.FalseFailovers.Count > 0 || !ranToEnd)
        {
            Keep(arena);
        }

        return new RoundResult
        {
            Group = settings.Group,
            Seed = settings.Seed,
            Members = arena.Names.Count,
            Settings = nemesis.Settings,
            Seconds = (BootClock.NowNanoseconds - began) / 1e9,
            Faults = [.. _injections.Where(injection => !injection.IsMissed).Select(injection => injection.Window)],
            Vacancies = history.Vacancies,
            Violations = _violations,
            Checks = new SortedDictionary<string, long>(StringComparer.Ordinal)
            {
                [RoundResult.Records] = report.Comparisons,
                [RoundResult.Database] = attempts.Count,
                [RoundResult.NothingLost] = verdict.Acknowledged,
                [RoundResult.Progress] = _settled,
                [RoundResult.Linearizable] = operations.Count,
                [RoundResult.Audit] = audit.Comparisons,
                [RoundResult.Approval] = audit.Approved,
                [RoundResult.Repetitions] = arena.Operators.Repeated,
                [RoundResult.Agreement] = arena.Operators.Audit.Compared,
                [RoundResult.ByFaults] = _injections.Sum(injection => injection.Checks),
            },
            Acknowledged = verdict.Acknowledged,
            Lost = lost,
            StaleWritesRefused = verdict.Counts.RefusedWrites,
            Kills = arena.Kills,
            FalseFailovers = [.. history.FalseFailovers.Select(failover => FalseFailoverNote.Of(arena, failover))],
            Events = Join(nemesis.Events, arena.Operators.Outcomes, audit.IsComplete ? [] : new Dictionary<string, long> { ["audit trail not read as a whole, not checked"] = 1 }),
            Steps = arena.Hooks.Reached,
            Approvals = settings.Approvals,
            TestFault = testFault,
            IsSetupFailure = !IsSetUp,
        };
    }

    private static SortedDictionary<string, long> Join(params IEnumerable<KeyValuePair<string, long>>[] counts) =>
        new(counts.SelectMany(count => count).ToDictionary(), StringComparer.Ordinal);

    private void Keep(Arena arena)
    {
        arena.Cluster.KeepFiles = true;
        log($"  the members' files are kept in {arena.Cluster.Directory}");
        _violations.ForEach(violation => log($"  VIOLATION {violation}"));
    }
}
