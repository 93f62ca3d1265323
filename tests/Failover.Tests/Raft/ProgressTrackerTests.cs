using Failover.Raft;
using Failover.Sessions;

namespace Failover.Tests.Raft;

/// <summary>Rule 10: committed means on a majority, and a response for part of the log counts for that part only.</summary>
public sealed class ProgressTrackerTests
{
    private static readonly RaftResponse Accepted = new(RaftTerm: 1, RaftVerdict.Yes);

    [Fact]
    public void Of_five_members_the_leader_and_one_other_are_not_a_majority()
    {
        var progress = Create(5);
        progress.SetMatchIndex("b", 9);
        progress.SetMatchIndex("c", 4);

        Assert.Equal(4, progress.LimitCommit(9));
    }

    [Fact]
    public void An_entry_is_committed_as_soon_as_a_majority_has_it()
    {
        var progress = Create(5);
        progress.SetMatchIndex("b", 9);
        progress.SetMatchIndex("c", 4);
        Assert.Equal(4, progress.LimitCommit(9));

        Assert.False(progress.SetMatchIndex("c", 4));
        Assert.True(progress.SetMatchIndex("d", 9));
        Assert.Equal(9, progress.LimitCommit(progress.RequestedCommitIndex));
        Assert.False(progress.SetMatchIndex("e", 9));
    }

    /// <summary>It came back with an empty data directory, or with entries of another leader.</summary>
    [Fact]
    public void A_follower_whose_log_shrank_counts_with_its_shorter_log()
    {
        var progress = Create(3);
        progress.SetMatchIndex("b", 9);
        progress.SetMatchIndex("b", 0);

        Assert.Equal(0, progress.LimitCommit(9));
    }

    /// <summary>Beyond its match index, the follower's log may hold entries of another leader, which it would commit.</summary>
    [Theory]
    [InlineData(0, 9, 0)]
    [InlineData(4, 9, 4)]
    [InlineData(9, 7, 7)]
    public void A_heartbeat_commits_only_what_the_follower_is_known_to_have(long matchIndex, long commitIndex, long expected)
    {
        var progress = Create(3);
        progress.SetMatchIndex("b", matchIndex);

        var (_, heartbeat) = progress.NextHeartbeat("b", commitIndex);

        Assert.Equal(expected, heartbeat.CommitIndex);
    }

    [Fact]
    public void A_single_member_is_its_own_majority() => Assert.Equal(9, Create(1).LimitCommit(9));

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public void Exactly_the_entries_on_a_majority_are_committed_in_any_order_of_responses(int memberCount)
    {
        for (var seed = 1; seed <= 200; seed++)
        {
            var random = new Random(seed);
            var progress = Create(memberCount);
            var names = Enumerable.Range(1, memberCount - 1).Select(NameOf).ToArray();
            var stored = new long[memberCount - 1];
            var committed = 0L;
            var last = 0L;
            for (var step = 0; step < 50; step++)
            {
                if (random.Next(3) == 0)
                {
                    last += random.Next(3);
                    committed = Math.Max(committed, progress.LimitCommit(last));
                }

                var follower = random.Next(stored.Length);
                stored[follower] = random.NextInt64(stored[follower], last + 1);
                if (progress.SetMatchIndex(names[follower], stored[follower]))
                {
                    committed = Math.Max(committed, progress.LimitCommit(progress.RequestedCommitIndex));
                }

                var onMajority = Enumerable.Range(0, (int)last + 1).Last(index => 1 + stored.Count(end => end >= index) > memberCount / 2);
                Assert.True(
                    committed == Math.Min(progress.RequestedCommitIndex, onMajority),
                    $"Seed {seed}, step {step}: {committed} of {progress.RequestedCommitIndex} is committed, and a majority has {onMajority}.");
            }
        }
    }

    /// <summary>Rule 2: responses to earlier requests confirm nothing, and neither does one response of five.</summary>
    [Fact]
    public void Rule2_a_leadership_is_confirmed_by_a_majority_of_responses_to_later_requests()
    {
        var progress = Create(5);
        var before = progress.NextRequest();
        var confirmation = progress.ConfirmAsync();
        progress.OnResponse("b", before, Accepted);
        progress.OnResponse("c", before, Accepted);
        Assert.False(confirmation.IsCompleted);

        var after = progress.NextRequest();
        progress.OnResponse("b", after, Accepted);
        progress.OnResponse("b", progress.NextRequest(), Accepted);
        Assert.False(confirmation.IsCompleted);

        progress.OnResponse("d", after, Accepted);
        Assert.True(confirmation.IsCompletedSuccessfully);
        Assert.True(Create(1).ConfirmAsync().IsCompletedSuccessfully);
    }

    private static ProgressTracker Create(int members) =>
        new(new VoterSet("a", [.. Enumerable.Range(0, members).Select(NameOf)]), raftTerm: 1, TimeProvider.System);

    private static string NameOf(int place) => ((char)('a' + place)).ToString();
}
