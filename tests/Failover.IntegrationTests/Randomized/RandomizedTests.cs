namespace Failover.IntegrationTests.Randomized;

/// <summary>Runs whole members under random faults and checks safety and liveness; see docs/design/verification.md.</summary>
/// <remarks>
/// Five members with data directories and two without run on the in-memory network. Each seed alternates between faults and recovery
/// procedures. After each phase, every member must have a session and the same index, and the cluster must be quiet.
/// </remarks>
[Collection<RunsAlone>]
public sealed class RandomizedTests(ITestOutputHelper output)
{
    [OptInFact(ScenarioRunner.MinutesVariable)]
    public async Task Members_stay_safe_under_random_faults_and_converge_afterwards()
    {
        var runner = new ScenarioRunner("random", output) { ConcurrentScenarios = 6, EntriesPerSnapshot = 7 };
        await runner.RunAsync(ScenarioRunner.ReadSeeds(), Scenario.RunAsync);
    }
}
