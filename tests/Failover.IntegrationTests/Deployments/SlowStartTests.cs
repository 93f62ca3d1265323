using static Failover.IntegrationTests.Deployments.Deployment;

namespace Failover.IntegrationTests.Deployments;

/// <summary>
/// Deploys three replicas that start slowly. A row has the number of elections (one with positions, or 24 partitions), and records how
/// many services run on a, b and c in the end, how many were started, and how many promotions an operator approved.
/// </summary>
public sealed class SlowStartTests
{
    private const string Automatic = PromotionPolicy.AutomaticName;
    private const string Approved = PromotionPolicy.OperatorApprovedName;

    [Theory]
    [InlineData(StopFirst, Approved, 1, "0/1/0, starts 1, approvals 1")]
    [InlineData(StopFirst, Approved, 24, "8/8/8, starts 24, approvals 24")]
    public Task Equally_cold_replicas_are_treated_alike(Deployment deployment, string policy, int elections, string expected) =>
        CheckAsync(deployment, policy, elections, expected);

    [LongTheory]
    [InlineData(Rolling, Automatic, 1, "0/1/0, starts 1, approvals 0")]
    [InlineData(Rolling, Automatic, 24, "8/8/8, starts 24, approvals 0")]
    [InlineData(Rolling, Approved, 1, "0/1/0, starts 1, approvals 1")]
    [InlineData(Rolling, Approved, 24, "8/8/8, starts 24, approvals 24")]
    [InlineData(StopFirst, Automatic, 1, "1/0/0, starts 1, approvals 0")]
    [InlineData(StopFirst, Automatic, 24, "8/8/8, starts 40, approvals 0")]
    [InlineData(FullRestart, Automatic, 1, "1/0/0, starts 1, approvals 0")]
    [InlineData(FullRestart, Automatic, 24, "8/8/8, starts 40, approvals 0")]
    [InlineData(FullRestart, Approved, 1, "0/1/0, starts 1, approvals 1")]
    [InlineData(FullRestart, Approved, 24, "8/8/8, starts 24, approvals 24")]
    [InlineData(CrashOfAll, Approved, 1, "1/0/0, starts 1, approvals 1")]
    [InlineData(CrashOfAll, Approved, 24, "24/0/0, starts 24, approvals 16")]
    public Task A_deployment_has_its_recorded_outcome(Deployment deployment, string policy, int elections, string expected) =>
        CheckAsync(deployment, policy, elections, expected);

    [IdleFact]
    public Task Replicas_that_return_together_start_each_partition_once() =>
        CheckAsync(SimultaneousRestart, Automatic, 24, "8/8/8, starts 24, approvals 0");

    private static async Task CheckAsync(Deployment deployment, string policy, int elections, string expected)
    {
        await using var application = new SlowApplication(policy, elections);

        var outcome = await new DeploymentScript(application).RunAsync(deployment);

        TestContext.Current.TestOutputHelper!.WriteLine($"{deployment} | {policy} | {elections} | {outcome}");
        Assert.Equal(expected, outcome);
    }
}
