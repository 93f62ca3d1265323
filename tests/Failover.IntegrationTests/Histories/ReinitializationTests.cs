using static Failover.IntegrationTests.Histories.HistoryCluster;

namespace Failover.IntegrationTests.Histories;

/// <summary>A member with an empty data directory bootstraps a history that is unrelated to the one that others remember.</summary>
public sealed class ReinitializationTests
{
    [Fact]
    public async Task A_replaced_initial_voter_that_bootstrapped_alone_stops_leading_and_rejoins()
    {
        await using var cluster = new HistoryCluster(1);
        await GrowAndLoseFounderAsync(cluster);
        await cluster.ExecuteAsync("n2", by => new OperatorCommand.ReplaceMember("n1", "n1", by));
        var mistaken = await BootstrapFounderAloneAsync(cluster);

        await cluster.Members.WaitUntilAsync(
            () => cluster.Operations("n1").Status is { HasSession: true, Members.Count: 3 }, () => "n1 has not rejoined");
        Assert.False(mistaken.IsHeld);
        Assert.True(cluster.HasLogged(4031));

        // Its vote counts again.
        await cluster.CrashAsync("n3");
        await cluster.ExecuteAsync("n1", by => new OperatorCommand.RemoveMember("n3", by));
    }

    [Fact]
    public async Task An_unrelated_cluster_that_lists_the_same_name_stops_no_voter()
    {
        await using var cluster = new HistoryCluster(1);
        await GrowAndLoseFounderAsync(cluster);
        await BootstrapFounderAloneAsync(cluster);

        await cluster.LogsAsync(4030);

        await cluster.LeadsAsync("n1");
        await cluster.ExecuteAsync("n2", by => new OperatorCommand.RemoveMember("n1", by));
        Assert.Single(cluster.Operations("n1").Status.Members);
        Assert.False(cluster.HasLogged(4024));
    }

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

    private static async Task GrowAndLoseFounderAsync(HistoryCluster cluster)
    {
        await cluster.StartAsync();
        foreach (var member in (string[])["n2", "n3"])
        {
            await cluster.Members.StartAsync(member);
            await cluster.ExecuteAsync("n1", by => new OperatorCommand.AddMember(member, by));
        }

        await cluster.Members.WaitUntilAsync(
            () => cluster.Members.Running.All(member => Directory.Exists(cluster.FileOf(member.Name, "voters-3"))), () => "a voter lags");
        await cluster.CrashAsync("n1");
        Directory.Delete(cluster.Members.DataDirectory("n1"), recursive: true);
    }

    private static async Task<Leadership> BootstrapFounderAloneAsync(HistoryCluster cluster)
    {
        cluster.Members.Network.Partition("n1", "n2");
        cluster.Members.Network.Partition("n1", "n3");
        await cluster.Members.StartAsync("n1");
        var leadership = await cluster.Members["n1"].Election(Election).WaitForLeadershipAsync(TestContext.Current.CancellationToken);
        cluster.Members.Network.Heal();
        return leadership;
    }
}
