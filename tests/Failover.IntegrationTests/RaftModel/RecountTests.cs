using Failover.IntegrationTests.RaftModel.Clusters;
using Failover.Raft;
using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel;

/// <summary>
/// A member that has won an election but missed DotNext's count (docs/design/raft.md). The model has no separate count, so these tests use
/// only real members.
/// </summary>
public sealed class RecountTests
{
    /// <summary>Members campaign only when a test makes them.</summary>
    private static readonly TimeSpan NoTimeout = TimeSpan.FromMinutes(10);

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public async Task A_member_that_misses_counts_leads_in_the_Raft_term_that_it_won(int size)
    {
        await using var cluster = await StartAsync(size);
        var missed = await WinWithoutLeadingAsync(cluster, "a");

        missed.End();

        Assert.Equal(("a", 1), await cluster.LeaderAsync());
        Assert.Equal([1], missed.RaftTerms);
        await CommitEverywhereAsync(cluster, "x");
        Assert.Equal(new HardState(1, "a"), cluster.HardStateOf("a"));
    }

    [Fact]
    public async Task A_count_that_outlasts_the_timer_is_repeated_in_the_same_Raft_term()
    {
        await using var cluster = await StartAsync(3);
        var delays = 0;
        using var never = new ManualResetEventSlim();
        var missed = new MissedCounts(cluster, "a", () => never.Wait(Interlocked.Increment(ref delays) <= 9 ? 200 : 0));

        Assert.Equal(("a", 1), await cluster.ElectAsync("a"));

        Assert.Equal([1], missed.RaftTerms);
        await CommitEverywhereAsync(cluster, "x");
    }

    [Fact]
    public async Task A_victory_is_used_only_once()
    {
        await using var cluster = await StartAsync(3);
        var missed = await WinWithoutLeadingAsync(cluster, "a");
        missed.End();
        await CommitEverywhereAsync(cluster, "x");

        await cluster.ResignAsync("a");
        await cluster.UntilAsync(() => cluster.View("a").LeadsIn is null, "a leads no longer");
        cluster.LogOf("b").ReplaceCoordinator("a", raftTerm: 1, rank: 1);
        cluster.LogOf("c").ReplaceCoordinator("a", raftTerm: 1, rank: 1);

        Assert.Equal(("a", 2), await ElectAsync(cluster, "a"));
        await CommitEverywhereAsync(cluster, "x", "y");
    }

    [Fact]
    public async Task A_rival_gets_no_majority_in_the_Raft_term_that_was_won()
    {
        await using var cluster = await StartAsync(3);
        var missed = await WinWithoutLeadingAsync(cluster, "a");

        // The rival's name has priority, and its log is as good.
        var request = new Ballot(1, 0, 0).ToRequest(isPreVote: false);
        foreach (var voter in cluster.MembersExcept("c"))
        {
            await missed.UntilRepeatedAsync();
            Assert.Equal(VoteResult.AlreadyVoted, (await cluster.LogOf(voter).Node.HandleAsync("c", request)).VoteResult);
        }

        missed.End();
        Assert.Equal(("a", 1), await cluster.LeaderAsync());
        await CommitEverywhereAsync(cluster, "x");
    }

    [Fact]
    public async Task A_later_Raft_term_between_the_counts_ends_the_victory()
    {
        await using var cluster = await StartAsync(3);
        var missed = await WinWithoutLeadingAsync(cluster, "a");

        Assert.Equal(("b", 2), await ElectAsync(cluster, "b"));
        await CommitEverywhereAsync(cluster, "x");
        missed.End();

        await Eventually.TrueAsync(() => cluster.LogOf("a").Storage.Victory is null);
        await CommitEverywhereAsync(cluster, "x", "y");
        Assert.Equal([1], missed.RaftTerms);
        Assert.Empty(cluster.View("a").Became);
    }

    [Fact]
    public async Task A_late_count_commits_nothing_after_the_others_have_elected_a_leader()
    {
        await using var cluster = await StartAsync(3);
        var missed = await WinWithoutLeadingAsync(cluster, "a");
        cluster.Disconnect("a");
        Assert.Equal(("b", 2), await ElectAsync(cluster, "b"));
        await cluster.CommitAsync(["b"], "x");

        missed.End();
        await Eventually.TrueAsync(() => cluster.LogOf("a").Node.Leads);
        Assert.Equal(1, cluster.LogOf("a").RaftTerm);
        Assert.False(await cluster.ConfirmAsync("a", 1));
        cluster.Rejoin("a");

        await CommitEverywhereAsync(cluster, "x", "y");
        Assert.Empty(cluster.View("a").Became);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public async Task A_crash_between_the_counts_ends_the_victory(string next)
    {
        await using var cluster = await StartAsync(3);
        await WinWithoutLeadingAsync(cluster, "a");

        // Any response would persist the vote. After the restart it must not be taken for a victory.
        await cluster.LogOf("a").Storage.PersistHardStateAsync(TestContext.Current.CancellationToken);
        await cluster.CrashAsync("a");
        Assert.Equal(new HardState(1, "a"), cluster.HardStateOf("a"));
        await cluster.StartAsync("a");

        Assert.Equal((next, 2), await ElectAsync(cluster, next));
        await CommitEverywhereAsync(cluster, "x");
    }

    [Fact]
    public async Task Votes_stay_valid_if_their_voters_restart_between_the_counts()
    {
        await using var cluster = await StartAsync(3);
        var missed = await WinWithoutLeadingAsync(cluster, "a");
        foreach (var voter in cluster.MembersExcept("a"))
        {
            await cluster.CrashAsync(voter);
            await cluster.StartAsync(voter);
        }

        await UntilConnectedAsync(cluster);
        await missed.UntilRepeatedAsync();
        missed.End();

        Assert.Equal(("a", 1), await cluster.LeaderAsync());
        await CommitEverywhereAsync(cluster, "x");
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(5, 2)]
    public async Task Competing_candidates_that_miss_counts_and_crash_agree_on_the_log(int size, int seed)
    {
        await using var cluster = new DotNextCluster(size, TimeSpan.FromMilliseconds(300));
        var random = new Random(seed);
        var entries = new List<string>();
        await cluster.StartAllAsync();
        for (var round = 0; round < 6; round++)
        {
            entries.Add($"entry {round}");
            await cluster.CommitAsync([], entries[^1]);
            MissedCounts[] missed = [.. cluster.Members.Select(member => new MissedCounts(cluster, member))];

            // No member can take office now, so the victories of several Raft terms compete.
            foreach (var member in cluster.Members)
            {
                await cluster.ResignAsync(member);
            }

            await Eventually.TrueAsync(() => missed.SelectMany(counts => counts.RaftTerms).Distinct().Count() >= 2);
            var victim = cluster.Members[random.Next(size)];
            await cluster.CrashAsync(victim);
            await cluster.StartAsync(victim);
            foreach (var counts in missed)
            {
                counts.End();
            }
        }

        await CommitEverywhereAsync(cluster, [.. entries, "last"]);
    }

    private static async Task<DotNextCluster> StartAsync(int size)
    {
        var cluster = new DotNextCluster(size, NoTimeout);
        await cluster.StartAllAsync();
        await UntilConnectedAsync(cluster);
        return cluster;
    }

    private static Task UntilConnectedAsync(DotNextCluster cluster) => Eventually.TrueAsync(
        () => cluster.Members.SelectMany(member => cluster.LogOf(member).Node.Members).All(peer => peer.Link is not { IsOpen: false }));

    /// <summary>Repeats the campaign, because DotNext denies a pre-vote for a moment after a leader's message.</summary>
    private static async Task<(string Name, long RaftTerm)> ElectAsync(DotNextCluster cluster, string member)
    {
        var node = cluster.LogOf(member).Node;
        await Eventually.TrueAsync(() =>
        {
            if (node.Log.Victory is null && !node.Leads)
            {
                node.Campaign();
            }

            return node.Leads;
        });
        return await cluster.LeaderAsync(member);
    }

    private static async Task<MissedCounts> WinWithoutLeadingAsync(DotNextCluster cluster, string member)
    {
        var missed = new MissedCounts(cluster, member);
        cluster.LogOf(member).Node.Campaign();
        await missed.UntilRepeatedAsync();
        var voters = cluster.MembersExcept(member).Select(voter => cluster.LogOf(voter).Storage);
        await Eventually.TrueAsync(() => voters.All(voter => voter.HasVotedFor(RaftMember.IdOf(member)) && voter.IsHardStatePersisted));
        Assert.Null(cluster.View(member).LeadsIn);
        return missed;
    }

    /// <summary>Commits the last entry, and checks that all members have applied exactly these entries.</summary>
    private static async Task CommitEverywhereAsync(DotNextCluster cluster, params string[] entries)
    {
        await UntilConnectedAsync(cluster);
        await cluster.CommitAsync([], entries[^1]);
        await cluster.UntilAppliedAsync(cluster.Members, entries);
        LogContract.Check(cluster);
    }
}
