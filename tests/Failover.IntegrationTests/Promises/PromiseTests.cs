using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Checks notifications, approvals, keys and monitoring on whole members; see docs/design/verification.md.</summary>
[Collection<RunsAlone>]
public sealed class PromiseTests(ITestOutputHelper output)
{
    /// <summary>The episodes of the short run, by seed. Seeds 1 and 2 each put an automatic group on non-voting members.</summary>
    private static readonly Dictionary<int, Situation[]> ShortRun = new()
    {
        [1] = [Situation.LeaveWithoutSession, Situation.MaintenanceByTwoOperators, Situation.RandomFaults],
        [2] = [Situation.FailureAfterReportedVacancy, Situation.MaintenanceByOneOperator, Situation.RegistrationRejected],
        [3] = [Situation.RejoinAfterRejection, Situation.PlanChangedBetweenApprovals, Situation.MajorityLost],
    };

    [Fact]
    public Task The_promises_hold_in_every_situation() =>
        RunAsync(ShortRun.Keys, journal => PromiseScenario.RunAsync(journal, ShortRun[journal.Seed]));

    [OptInFact(ScenarioRunner.MinutesVariable)]
    public Task The_promises_hold_in_random_series_of_situations() => RunAsync(ScenarioRunner.ReadSeeds(), PromiseScenario.RunAsync);

    private async Task RunAsync(IEnumerable<int> seeds, Func<Journal, Task> scenario)
    {
        var runner = new ScenarioRunner("promises", output)
        {
            ConcurrentScenarios = 3,
            EntriesPerSnapshot = 50,
            Timeout = TimeSpan.FromMinutes(10),
        };
        var marks = await runner.RunAsync(seeds, scenario);
        var missed = Enum.GetNames<Situation>().Except(marks).ToArray();
        Assert.True(missed.Length == 0, $"No scenario reached these situations: {string.Join(", ", missed)}.");
    }
}
