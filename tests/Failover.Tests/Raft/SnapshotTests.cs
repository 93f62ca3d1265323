using Failover.Storage;

namespace Failover.Tests.Raft;

public sealed class SnapshotTests
{
    [Fact]
    public async Task A_snapshot_bounds_the_log_and_is_restored_before_what_follows_it()
    {
        await using var cluster = await RaftTestCluster.StartAsync(1, entriesPerSnapshot: 10);
        var entry = new string('x', 400_000);
        for (var number = 0; number < 55; number++)
        {
            await cluster.ProposeAsync($"{number} {entry}");
        }

        var member = cluster.Member("m1");
        var expected = member.Machine.Entries;
        await cluster.StopAllAsync();

        // 22 MB were appended, in chunks of 1 MiB; what the last snapshot covers is gone.
        Assert.InRange(Directory.GetFiles(member.PathOf("raft", "data")).Length, 1, 15);
        Assert.InRange(Directory.GetFiles(member.PathOf("snapshots")).Length, 1, 3);
        var restarted = await cluster.StartAsync("m1");
        await restarted.Machine.UntilAsync(expected);
        Assert.Equal(1, restarted.Machine.Restored);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(100_000)]
    public async Task A_member_that_starts_empty_is_sent_a_snapshot(int entryLength)
    {
        await using var cluster = await RaftTestCluster.StartAsync(3, entriesPerSnapshot: 20);
        var empty = await StopAndEmptyAsync(cluster);
        await ProposeAsync(cluster, 0, 105, new string('x', entryLength));

        var member = await cluster.StartAsync(empty);

        var expected = (await cluster.CoordinatorAsync()).Machine.Entries;
        await member.Machine.UntilAsync(expected);
        Assert.True(member.Machine.Restored > 0);

        // The received snapshot survives a restart, and the member continues from it.
        await cluster.ProposeAsync("after");
        await member.Machine.UntilAsync([.. expected, "after"]);
        await cluster.StopAsync(empty);
        member = await cluster.StartAsync(empty);
        await member.Machine.UntilAsync([.. expected, "after"]);
    }

    [Fact]
    public async Task A_few_large_entries_also_cause_a_snapshot()
    {
        await using var cluster = new RaftTestCluster(1) { BytesPerSnapshot = 100_000 };
        await cluster.StartAllAsync();
        await cluster.ProposeAsync(new string('a', 60_000));
        await cluster.ProposeAsync(new string('b', 60_000));
        var expected = cluster.Member("m1").Machine.Entries;
        await cluster.StopAllAsync();

        var restarted = await cluster.StartAsync("m1");

        await restarted.Machine.UntilAsync(expected);
        Assert.Equal(1, restarted.Machine.Restored);
    }

    [Fact]
    public async Task A_member_continues_from_a_snapshot_whose_response_was_lost()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3, entriesPerSnapshot: 20);
        var behind = await StopAndEmptyAsync(cluster);
        await ProposeAsync(cluster, 0, 105);

        // The response is lost, so the coordinator resends the snapshot. No newer one is taken in this test.
        var member = await cluster.StartAsync(behind, new ListMachine { Restoring = () => cluster.Network.Break(behind) });

        var expected = (await cluster.CoordinatorAsync()).Machine.Entries;
        await member.Machine.UntilAsync(expected);
        await cluster.ProposeAsync("after");
        await member.Machine.UntilAsync([.. expected, "after"]);
        Assert.Equal(1, member.Machine.Restored);
    }

    [Fact]
    public async Task A_member_that_does_not_respond_to_a_snapshot_blocks_no_other()
    {
        // Long timeouts: if the coordinator were blocked, another would still be elected, but only after seconds.
        await using var cluster = new RaftTestCluster(3) { EntriesPerSnapshot = 20, LowerElectionTimeout = TimeSpan.FromSeconds(3) };
        await cluster.StartAllAsync();
        var coordinator = await cluster.CoordinatorAsync();
        var behind = await StopAndEmptyAsync(cluster);
        await ProposeAsync(cluster, 0, 50);

        using var mayRespond = new ManualResetEventSlim();
        var isRequested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await cluster.StartAsync(behind, new ListMachine
        {
            Restoring = () =>
            {
                isRequested.TrySetResult();
                mayRespond.Wait(TestContext.Current.CancellationToken);
            },
        });
        try
        {
            await isRequested.Task.WaitAsync(TestContext.Current.CancellationToken);

            // Two snapshots of the coordinator, each with its clean-up.
            await ProposeAsync(cluster, 50, 100);
            Assert.DoesNotContain(coordinator.Observer.Events, what => what.StartsWith("ceased", StringComparison.Ordinal));
        }
        finally
        {
            mayRespond.Set();
        }

        await cluster.Member(behind).Machine.UntilCountAsync(100);
    }

    [Fact]
    public void A_truncated_or_corrupted_snapshot_is_rejected()
    {
        var sound = SnapshotFormat.Encode(new LogPosition(7, 3), "state"u8);
        Assert.True(SnapshotFormat.TryDecode(sound, out var position, out var state));
        Assert.Equal(new LogPosition(7, 3), position);
        Assert.Equal("state"u8, state.Span);

        for (var length = 0; length < sound.Length; length++)
        {
            Assert.False(SnapshotFormat.TryDecode(sound.AsMemory(0, length), out _, out _));
        }

        for (var index = 0; index < sound.Length; index++)
        {
            var changed = sound.ToArray();
            changed[index] ^= 0x10;
            Assert.False(SnapshotFormat.TryDecode(changed, out _, out _));
        }
    }

    /// <summary>Stops a follower and wipes its data.</summary>
    private static async Task<string> StopAndEmptyAsync(RaftTestCluster cluster)
    {
        var coordinator = await cluster.CoordinatorAsync();
        var member = cluster.Names.First(name => name != coordinator.Name);
        await cluster.StopAsync(member);
        Directory.Delete(cluster.SettingsOf(member).DataDirectory, recursive: true);
        return member;
    }

    private static async Task ProposeAsync(RaftTestCluster cluster, int from, int to, string padding = "")
    {
        for (var number = from; number < to; number++)
        {
            await cluster.ProposeAsync($"{number} {padding}");
        }
    }
}
