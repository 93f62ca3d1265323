using Failover.Audit;
using Failover.Storage;
using static Failover.IntegrationTests.Histories.HistoryCluster;

namespace Failover.IntegrationTests.Histories;

/// <summary>A recovery never leaves two leaders that could have found each other, and terms only rise (rule 9).</summary>
public sealed class RecoveryTests
{
    [Fact]
    public async Task A_paused_voter_counts_as_alive_and_only_an_audited_override_ignores_it()
    {
        await using var cluster = new HistoryCluster(3);
        await cluster.StartAsync();
        await cluster.CrashAsync("n1", "n3");
        cluster.Members.Network.Pause("n2");
        var before = DirectoryDigest.OfData(cluster.Members.DataDirectory("n1"));

        var rejected = await Assert.ThrowsAsync<DataDirectoryException>(() => cluster.RecoverAsync("n1"));
        Assert.Contains("accepts connections at the address of n2", rejected.Message, StringComparison.Ordinal);
        Assert.Equal(before, DirectoryDigest.OfData(cluster.Members.DataDirectory("n1")));
        Assert.False(File.Exists(cluster.FileOf("n1", "recover")));
        Assert.Equal("fire", File.ReadAllText(cluster.FileOf("n1", "recover.rejected")));

        await cluster.RecoverAsync("n1", "a proxy listens there\nforce: true\nminimum-term: 5000000000000000");
        Assert.True(await cluster.LeadsAsync("n1") >= 5_000_000_000_000_000);
        Assert.Contains("forced, although n2 accepted connections", FindRecovery(cluster, "n1").Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_recovery_continues_above_the_first_which_stops_when_it_returns()
    {
        await using var cluster = new HistoryCluster(3);
        await cluster.StartAsync();
        await cluster.CrashAsync("n1", "n2", "n3");
        await cluster.RecoverAsync("n1");
        var first = await cluster.LeadsAsync("n1");
        await cluster.CrashAsync("n1");

        await cluster.RecoverAsync("n2");
        Assert.InRange(await cluster.LeadsAsync("n2"), first + 1_000, 1L << 53);

        await cluster.Members.StartAsync("n1");
        await cluster.IsAbandonedAsync("n1");
        Assert.False(cluster.Members["n1"].Election(Election).IsLeader);
        await cluster.LeadsAsync("n2");
    }

    [Fact]
    public async Task Old_voters_stop_for_good_and_a_recovery_from_their_data_resumes_above_both_histories()
    {
        await using var cluster = new HistoryCluster(3, options => options.Witness = options.Member != "app");
        await cluster.Members.StartAsync();
        await cluster.Members.JoinAsync("app");
        var old = await cluster.LeadsAsync("app");
        await cluster.Members.WaitUntilAsync(
            () => cluster.Members.Names.All(voter => cluster.Operations(voter).Status.Elections is [{ Term: > 0 }]), () => "a voter lags");
        await cluster.CrashAsync("n1", "n2", "n3");

        // Far ahead of the clock, so that only the record of this recovery can lift the next one above it.
        await cluster.RecoverAsync("n1", "by mistake\nminimum-term: 5000000000000000");
        var mistaken = await cluster.LeadsAsync("app", afterTerm: old + 1_000_000);
        await Task.WhenAll(cluster.Members.StartAsync("n2"), cluster.Members.StartAsync("n3"));
        await Task.WhenAll(cluster.IsAbandonedAsync("n2"), cluster.IsAbandonedAsync("n3"));
        await cluster.LogsAsync(4024);

        // They remember it without anyone to remind them.
        await cluster.CrashAsync("app", "n1", "n2", "n3");
        await Task.WhenAll(cluster.Members.StartAsync("n2"), cluster.Members.StartAsync("n3"));
        await Task.WhenAll(cluster.IsAbandonedAsync("n2"), cluster.IsAbandonedAsync("n3"));

        await cluster.CrashAsync("n2", "n3");
        await cluster.RecoverAsync("n2", "n1 was recovered by mistake");
        await cluster.Members.JoinAsync("app");
        Assert.True(await cluster.LeadsAsync("app") > mistaken + 1_000);
        Assert.Contains("replaces the recovery with terms from 5000000000000000", FindRecovery(cluster, "n2").Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Watchers_see_no_earlier_term_after_a_second_recovery()
    {
        await using var cluster = new HistoryCluster(2, options => options.Witness = options.Member != "app");
        await cluster.Members.StartAsync();
        await cluster.Members.JoinAsync("app");
        await cluster.LeadsAsync("app");
        await cluster.CrashAsync("n1", "n2");
        await cluster.RecoverAsync("n1");
        var first = await cluster.LeadsAsync("app", afterTerm: 1_000_000);
        await using var changes = cluster.Members["app"].Election(Election).WatchAsync(TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await changes.MoveNextAsync();

        await cluster.CrashAsync("n1");
        await cluster.RecoverAsync("n2");
        var second = await cluster.LeadsAsync("app", afterTerm: first + 1_000);

        while (changes.Current.Term < second)
        {
            Assert.True(changes.Current.Term >= first, $"{changes.Current} follows term {first}");
            await changes.MoveNextAsync();
        }
    }

    [Fact]
    public async Task The_former_voters_are_stored_before_the_voter_set_that_forgets_them()
    {
        await using var cluster = new HistoryCluster(2);
        await cluster.StartAsync();
        await cluster.CrashAsync("n1", "n2");

        // Ends the recovery at the write of the voter set.
        Directory.CreateDirectory(cluster.FileOf("n1", "voters.new"));
        await Assert.ThrowsAnyAsync<Exception>(() => cluster.RecoverAsync("n1"));

        Assert.Equal(
            [$"{cluster.Members.Network.AddressOf("n2")}"], new RecoveryStore(cluster.Members.DataDirectory("n1")).ReadFormerVoters());
    }

    private static AuditRecord FindRecovery(HistoryCluster cluster, string member) =>
        Assert.Single(cluster.Operations(member).ReadAudit(0, 1_000), record => record.Verb == "recovered");
}
