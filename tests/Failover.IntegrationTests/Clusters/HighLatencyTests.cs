using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Members in different regions with default settings, at the latency limit in docs/reference/configuration.md.</summary>
public sealed class HighLatencyTests
{
    private const string Election = "work";

    [LongFact]
    public async Task Members_200_ms_apart_elect_a_leader_that_is_confirmed_and_replaced()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElection(Election));
        foreach (var from in cluster.Names)
        {
            foreach (var to in cluster.Names.Where(name => name != from))
            {
                cluster.Network.SetLatency(from, to, TimeSpan.FromMilliseconds(100));
            }
        }

        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync(Election);
        await leader.Election(Election).ConfirmAsync(TestContext.Current.CancellationToken);
        var term = leader.Election(Election).Current.Term;

        await cluster.CrashAsync(leader.Name);

        Assert.NotEqual(leader.Name, (await cluster.WaitForLeaderAsync(Election, term)).Name);
    }
}
