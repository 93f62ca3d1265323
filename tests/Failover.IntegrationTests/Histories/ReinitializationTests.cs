using static Failover.IntegrationTests.Histories.HistoryCluster;

namespace Failover.IntegrationTests.Histories;

/// <summary>A member with an empty data directory bootstraps a history that is unrelated to the one that others remember.</summary>
public sealed class ReinitializationTests
{
    [Fact]
    public async Task A_running_member_leads_in_a_lower_term_after_the_voters_were_reinitialized()
    {
        await using var cluster = new HistoryCluster(1, options => options.Witness = options.Member == "n1");
        await cluster.Members.StartAsync();
        await cluster.Members.JoinAsync("app");
        var remembered = await cluster.LeadsAsync("app");
        await cluster.CrashAsync("n1");
        await cluster.Members.WaitUntilAsync(() => !cluster.Members["app"].Election(Election).IsLeader, () => "app still leads");

        Directory.Delete(cluster.Members.DataDirectory("n1"), recursive: true);
        await cluster.Members.StartAsync("n1");

        await cluster.LeadsAsync("app");
        Assert.True(cluster.HasLogged(4032));
        Assert.InRange(cluster.Operations("n1").Status.Elections[0].History[0].Term, 1, remembered);
    }

    [Fact]
    public async Task A_former_voter_can_become_a_voter_of_the_reinitialized_cluster()
    {
        await using var cluster = new HistoryCluster(1);
        await cluster.StartAsync();
        await cluster.Members.StartAsync("n2");
        await cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n2", by));
        await cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n2", by));

        // Until it has applied its removal, n2 is a voter of the old cluster, and stays one.
        await cluster.Members.WaitUntilAsync(
            () => cluster.Operations("n2").Status.Members.Any(member => member is { Name: "n2", IsJoined: true }),
            () => "n2 has not applied its removal");
        await cluster.CrashAsync("n1");

        Directory.Delete(cluster.Members.DataDirectory("n1"), recursive: true);
        await cluster.Members.StartAsync("n1");

        // Two voters need each other, so the change completes only if n2 votes in a lower generation than it remembers.
        await cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember("n2", by));
    }
}
