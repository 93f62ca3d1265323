using System.Text;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>A follower that was slow, away or on another history ends up with the coordinator's log.</summary>
public sealed class CatchUpTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>With a snapshot of the last entry, no entry is left whose rejection would reveal the gap.</summary>
    [Theory]
    [InlineData(9)]
    [InlineData(10)]
    public async Task A_slow_follower_that_was_skipped_catches_up_without_a_further_proposal(int entriesPerSnapshot)
    {
        await using var cluster = await RaftTestCluster.StartAsync(3, entriesPerSnapshot);
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();
        var slow = cluster.Running.First(member => member != coordinator);
        await slow.Machine.UntilAsync("a");
        var mayRespond = new TaskCompletionSource();
        cluster.Network.Sending = (from, _, frame) =>
        {
            if (from == slow.Name && ManualCluster.ResponseIn(frame) is { Verdict: RaftVerdict.Stored, LastIndex: > 2 })
            {
                mayRespond.Task.Wait(Token);
            }
        };

        try
        {
            await ProposeAsync(cluster, 8);
            await UntilSnapshotAsync(coordinator, entriesPerSnapshot);

            // Twice the time after which DotNext continues without the response.
            await LinkOf(coordinator, slow.Name).IsInTimeAsync(mayRespond.Task);
            await LinkOf(coordinator, slow.Name).IsInTimeAsync(mayRespond.Task);
        }
        finally
        {
            mayRespond.SetResult();
        }

        await slow.Machine.UntilCountAsync(9);
    }

    /// <summary>A coordinator of an earlier release takes the response for proof that the follower has those entries.</summary>
    [Fact]
    public async Task A_follower_rejects_a_heartbeat_beyond_its_log()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var term = cluster.Member("m2").Log.RaftTerm;
        var (follower, beyond) = (cluster.Member("m2").Log.Node, new RaftRequest.Append(term, 10, term, 10, []));

        Assert.Null(follower.TryHandleInline("m1", beyond));
        Assert.Equal(new RaftResponse(term, RaftVerdict.No, LastIndex: 2), await follower.HandleAsync("m1", beyond));
    }

    /// <summary>Raft paper, figure 13, steps 6 and 7.</summary>
    [Theory]
    [InlineData(1, 5)]
    [InlineData(2, 3)]
    public async Task A_snapshot_keeps_later_entries_only_if_its_last_entry_matches(long snapshotTerm, long lastIndex)
    {
        await using var cluster = ManualCluster.Create(3);
        var member = await cluster.StartAsync("m3");
        await member.Log.Node.HandleAsync("m1", new RaftRequest.Append(1, 0, 0, 0, [.. "12345".Select(text => Entry(1, $"{text}"))]));

        var snapshot = SnapshotFormat.Encode(new LogPosition(3, snapshotTerm), "[]"u8);
        await member.Log.Node.HandleAsync("m2", new RaftRequest.Install(2, snapshot));

        Assert.Equal(lastIndex, member.Log.Storage.LastEntryIndex);
        await cluster.StopAsync("m3");
        member = await cluster.StartAsync("m3");
        Assert.Equal(lastIndex, member.Log.Storage.LastEntryIndex);
        Assert.Equal(snapshotTerm, await member.Log.Storage.ReadTermAsync(lastIndex));
        await member.Log.Node.HandleAsync("m2", new RaftRequest.Append(2, 3, snapshotTerm, 4, [Entry(2, "next")]));
        await member.Machine.UntilAsync("next");
    }

    [Fact]
    public async Task A_commit_does_not_reread_the_backlog_of_an_absent_member()
    {
        const int Commits = 100;
        await using var cluster = await RaftTestCluster.StartAsync(3);
        var coordinator = await cluster.CoordinatorAsync();
        var absent = cluster.Names.First(name => name != coordinator.Name);
        await cluster.StopAsync(absent);
        await Eventually.TrueAsync(() => !LinkOf(coordinator, absent).IsOpen);
        await LinkOf(coordinator, absent).WaitUntilOpenAsync(Token);

        await ProposeAsync(cluster, Commits);

        // About one copy of each entry for each follower. The whole backlog in every round would be 5,000.
        Assert.InRange(coordinator.Log.Storage.CopiedEntries, 0, 10 * Commits);
        await (await cluster.StartAsync(absent)).Machine.UntilCountAsync(Commits);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_damaged_or_missing_snapshot_at_the_coordinator_is_rewritten_from_memory(bool isMissing)
    {
        await using var cluster = await ManualCluster.StartAsync(3, entriesPerSnapshot: 10);
        var coordinator = cluster.Member("m1");
        var term = coordinator.Log.RaftTerm;
        await cluster.StopAsync("m3");
        await ProposeAsync(cluster, isMissing ? 8 : 12);
        var file = await UntilSnapshotAsync(coordinator, 10);
        var content = await File.ReadAllBytesAsync(file, Token);
        content[^1] ^= 1;
        File.Delete(file);
        if (!isMissing)
        {
            await File.WriteAllBytesAsync(file, content, Token);
        }

        var returned = await cluster.StartAsync("m3");

        await returned.Machine.UntilAsync(coordinator.Machine.Entries);
        Assert.Contains(file, await coordinator.Logger.WaitForAsync(3102), StringComparison.Ordinal);
        await cluster.StopAsync("m2");
        await coordinator.ProposeAsync("z");
        Assert.Equal(term, coordinator.Observer.LeadsIn);
    }

    /// <summary>DotNext queues 16 rounds for a follower that is busy, and leaves it out of further ones.</summary>
    [Fact]
    public async Task A_round_that_left_out_a_busy_follower_does_not_wait_for_a_disconnected_one()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var coordinator = cluster.Member("m1");
        var mayRespond = new TaskCompletionSource();
        cluster.Network.Sending = (from, _, frame) =>
        {
            if (from == "m3" && ManualCluster.ResponseIn(frame) is { Verdict: RaftVerdict.Stored, LastIndex: > 2 })
            {
                mayRespond.Task.Wait(Token);
            }
        };

        Task proposal;
        try
        {
            await ProposeAsync(cluster, 20);
            await cluster.StopAsync("m2");
            await Eventually.TrueAsync(() => !LinkOf(coordinator, "m2").IsOpen);
            var copied = coordinator.Log.Storage.CopiedEntries;
            proposal = coordinator.ProposeAsync("z");
            await Eventually.TrueAsync(() => coordinator.Log.Storage.CopiedEntries > copied);
        }
        finally
        {
            mayRespond.SetResult();
        }

        await proposal;
        await cluster.Member("m3").Machine.UntilAsync(coordinator.Machine.Entries);
    }

    private static MemberLink LinkOf(RaftTestMember from, string to) => from.Log.Node.Members.Single(member => member.Name == to).Link!;

    private static SentEntry Entry(long raftTerm, string text) => new(raftTerm, EntryEnvelope.Seal(raftTerm, Encoding.UTF8.GetBytes(text)));

    private static async Task ProposeAsync(RaftTestCluster cluster, int count)
    {
        for (var number = 0; number < count; number++)
        {
            await cluster.ProposeAsync($"e{number}");
        }
    }

    /// <summary>Waits until a snapshot has replaced an entry, and returns its file.</summary>
    private static async Task<string> UntilSnapshotAsync(RaftTestMember member, long index)
    {
        await Eventually.TrueAsync(
            $"a snapshot replaces entry {index}", async () => await member.Log.Storage.CopyAsync(index, index, Token) is null);
        return Directory.GetFiles(member.PathOf("snapshots"), "*" + SnapshotStore.Extension).Single();
    }
}
