using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

public sealed class CandidateTests
{
    [Fact]
    public async Task A_member_that_is_not_a_candidate_sees_the_leader_whatever_its_spelling_and_never_leads()
    {
        var name = "dispatcher";
        await using var cluster = new TestCluster(1, failover => failover.AddElection(name).AddElectionGroup("tenant"), options =>
        {
            TolerantTimings.Apply(options);
            options.Candidate = options.Member == "n1";
        });
        await cluster.StartAsync();
        await cluster["n1"].Groups.JoinAsync("tenant", "acme", TestContext.Current.CancellationToken);
        await cluster.WaitForLeaderAsync("tenant~acme");

        name = "Dispatcher";
        await cluster.JoinAsync("front");
        var tenant = await cluster["front"].Groups.JoinAsync("tenant", "acme", TestContext.Current.CancellationToken);

        await Eventually.TrueAsync(() => cluster["front"].Election(name).Current.Leader?.Member == "n1" && tenant.Current.Term == 1);
        Assert.All(cluster["n1"].Operations().Status.Elections, election => Assert.Equal("n1", Assert.Single(election.Candidates).Member));
    }
}
