using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>What the cluster does with a group's list of keys. The core's tests cover the rules on a fake clock.</summary>
public sealed class GroupListTests
{
    private const string Tenant = "tenant";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_key_that_was_deleted_while_no_replica_ran_is_retired_after_the_coordinators_delay()
    {
        Keys? keys = null;
        await using var cluster = new TestCluster(1, Configure, options =>
        {
            TolerantTimings.Apply(options);
            options.Alerts.NobodyLeadsFor = keys is null ? TimeSpan.FromSeconds(1) : TimeSpan.FromDays(1);
        });
        await cluster.StartAsync();
        keys = new Keys("kept", "deleted");
        await cluster.JoinAsync("w1");
        await cluster.WaitForLeaderAsync("tenant~deleted");
        await cluster.StopAsync("w1");

        keys = new Keys("kept");
        await cluster.JoinAsync("w2");

        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status.Elections is [{ Name: "tenant~kept", Leader: not null }]);

        void Configure(IFailoverBuilder failover)
        {
            if (keys is not null)
            {
                failover.Services.AddSingleton(keys);
                failover.AddElectionGroup(Tenant).UseKeys<Keys>(Tenant, TimeSpan.FromMilliseconds(200));
            }
        }
    }

    [Fact]
    public async Task Under_approval_a_listed_key_waits_for_candidates_and_a_single_join_does_not()
    {
        await using var cluster = new TestCluster(
            1,
            failover => failover.AddElectionGroup(Tenant, tenant => tenant.Promotion.Policy = PromotionPolicy.OperatorApprovedName),
            TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.JoinAsync("w1");
        var groups = cluster["w1"].Groups;
        await (await groups.JoinAsync(Tenant, "first", Token)).WaitForLeadershipAsync(Token).SoonAsync();

        await groups.SetAsync(Tenant, ["listed"], Token);
        await groups.JoinAsync(Tenant, "joined", Token);
        await cluster.WaitForLeaderAsync("tenant~listed");
        await cluster.WaitForLeaderAsync("tenant~joined");

        // A vacancy lasts no time if the entry that creates the election also promotes its leader.
        var elections = cluster["w1"].Operations().Status.Elections.ToDictionary(election => election.Name);
        Assert.NotEqual(0, elections["tenant~listed"].History[0].VacantMs);
        Assert.Equal(0, elections["tenant~joined"].History[0].VacantMs);
    }

    private sealed class Keys(params string[] keys) : IElectionKeySource
    {
        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyCollection<string>>(keys);
    }
}
