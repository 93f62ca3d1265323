using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Checks notifications, approvals, keys and monitoring on whole members; see docs/design/verification.md.</summary>
/// <remarks>
/// A scenario is a series of episodes. Some inject random faults, and the others bring about a situation that chance rarely does. After
/// each episode the faults end, the checks run, and operators restore every election. The test holds a state until the expected outcome
/// arrives, so a busy machine only makes it slower. A run fails if it never reached one of the coverage marks in <c>Situation</c>.
/// </remarks>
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

    /// <summary>The remaining episodes, by seed. Most of them wait for a backoff or for a resolution that takes 10 s.</summary>
    private static readonly Dictionary<int, Situation[]> SlowRun = new()
    {
        [4] = [Situation.KeySourcesFail, Situation.KeySourcesDiffer, Situation.ReplacementBetweenApprovals],
        [5] = [Situation.KeySourcesReturnNothing, Situation.ManyKeysVacant],
        [6] = [Situation.DrainOfSlowServices, Situation.RandomFaultsOfApplication],
    };

    [CiFact]
    public Task The_promises_hold_through_faults_of_the_cluster() => RunAsync(
        ShortRun.Keys,
        journal => PromiseScenario.RunAsync(journal, ShortRun[journal.Seed]),
        Enum.GetValues<Situation>().Except(SlowRun.Values.SelectMany(episodes => episodes)));

    [LongFact]
    public Task The_promises_hold_through_faults_of_the_application() => RunAsync(
        SlowRun.Keys, journal => PromiseScenario.RunAsync(journal, SlowRun[journal.Seed]), SlowRun.Values.SelectMany(episodes => episodes));

    [OptInFact(ScenarioRunner.MinutesVariable)]
    public Task The_promises_hold_in_random_series_of_situations() =>
        RunAsync(ScenarioRunner.ReadSeeds(), PromiseScenario.RunAsync, Enum.GetValues<Situation>());

    private async Task RunAsync(IEnumerable<int> seeds, Func<Journal, Task> scenario, IEnumerable<Situation> expected)
    {
        var runner = new ScenarioRunner("promises", output)
        {
            ConcurrentScenarios = 3,
            EntriesPerSnapshot = 50,
            Timeout = TimeSpan.FromMinutes(15),
        };
        var marks = await runner.RunAsync(seeds, scenario);
        var missed = expected.Select(situation => situation.ToString()).Except(marks).ToArray();
        Assert.True(missed.Length == 0, $"No scenario reached these situations: {string.Join(", ", missed)}.");
    }
}
