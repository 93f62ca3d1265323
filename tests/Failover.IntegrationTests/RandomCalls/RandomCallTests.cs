using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Generates the calls of applications and operators on whole members; see docs/design/verification.md.</summary>
/// <remarks>
/// Each seed selects a subset of the features, because one action can hide the faults of another. A quiet phase follows each phase of
/// random actions, and must end with the services running for every election that has a healthy candidate. A failure may need several runs
/// to recur, so its message names a file with all calls, service runs and log entries.
/// </remarks>
[Collection<RunsAlone>]
public sealed class RandomCallTests(ITestOutputHelper output)
{
    private readonly ScenarioRunner _runner = new("calls", output)
    {
        ConcurrentScenarios = 4,
        EntriesPerSnapshot = 200,
        Timeout = TimeSpan.FromMinutes(8),
    };

    [CiFact]
    public async Task The_wanted_work_runs_without_overlap_with_fixed_seeds()
    {
        var marks = await _runner.RunAsync(Enumerable.Range(1, 32), RunAsync);
        string[] expected =
            [.. Enum.GetNames<Feature>(), RandomOperator.RemovalDuringLeave, ProgressChecker.MissedDeadline, RoundChecker.FilledSlots];
        Assert.Empty(expected.Except(marks));
    }

    [OptInFact(ScenarioRunner.MinutesVariable)]
    public Task The_wanted_work_runs_without_overlap_in_a_long_run() => _runner.RunAsync(ScenarioRunner.ReadSeeds(), RunAsync);

    private static async Task RunAsync(Journal journal)
    {
        await using var scenario = new CallScenario(journal);
        await scenario.RunAsync();
    }
}
