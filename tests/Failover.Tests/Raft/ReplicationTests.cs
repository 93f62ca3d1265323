using System.Text;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

public sealed class ReplicationTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Entries_are_applied_in_the_same_order_by_all(int size)
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(size);
        var coordinator = await cluster.CoordinatorAsync();

        var indices = await Task.WhenAll(Enumerable.Range(0, 100).Select(number => coordinator.ProposeAsync($"e{number}")));

        Assert.Equal(100, indices.Distinct().Count());
        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilCountAsync(100)));
        Assert.All(cluster.Running, member => Assert.Equal(coordinator.Machine.Entries, member.Machine.Entries));
    }

    [Fact]
    public async Task A_proposal_has_been_applied_when_it_completes()
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(3);
        var coordinator = await cluster.CoordinatorAsync();
        for (var number = 0; number < 20; number++)
        {
            await coordinator.ProposeAsync($"e{number}");

            Assert.Equal($"e{number}", coordinator.Machine.Entries[^1]);
        }
    }

    [Fact]
    public async Task Only_the_coordinator_appends_and_only_in_its_Raft_term()
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(3);
        var coordinator = await cluster.CoordinatorAsync();
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        var follower = cluster.Running.First(member => member != coordinator);
        var entry = Encoding.UTF8.GetBytes("x");

        await Assert.ThrowsAsync<NotCoordinatorException>(() => follower.Log.ProposeAsync(entry, raftTerm, Token));
        await Assert.ThrowsAsync<NotCoordinatorException>(() => coordinator.Log.ProposeAsync(entry, raftTerm - 1, Token));
        await Assert.ThrowsAsync<NotCoordinatorException>(() => coordinator.Log.ProposeAsync(entry, raftTerm + 1, Token));
        await cluster.ProposeAsync("y");

        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilAsync("y")));
    }

    [Fact]
    public async Task An_entry_may_be_four_MiB_long_and_no_longer()
    {
        await using var cluster = await RaftTestCluster.StartAsync(1);
        var coordinator = await cluster.CoordinatorAsync();
        var longest = new string('x', EntryEnvelope.MaxEntryLength);

        await coordinator.ProposeAsync(longest);
        await coordinator.ProposeAsync("");

        Assert.Equal([longest, ""], coordinator.Machine.Entries);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => coordinator.ProposeAsync(longest + "x"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Leadership_is_confirmed_to_the_coordinator_for_its_own_Raft_term(int size)
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(size);
        var coordinator = await cluster.CoordinatorAsync();
        var raftTerm = coordinator.Observer.LeadsIn!.Value;

        Assert.True(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, true, Token));
        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm + 1, true, Token));
        Assert.All(
            await Task.WhenAll(cluster.Running.Where(member => member != coordinator).Select(member => member.Log.ConfirmLeadershipAsync(raftTerm, true, Token))),
            Assert.False);
    }

    /// <summary>
    /// The member responds to heartbeats, so it counts as live, but nothing that a majority can do without it may wait for it.
    /// </summary>
    [Fact]
    public async Task A_disk_that_hangs_delays_no_commit_while_another_member_catches_up()
    {
        await using var cluster = new RaftTestCluster(3) { SnapshotTimeout = TimeSpan.FromMinutes(5) };
        using var resume = new ManualResetEventSlim();
        var hangs = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var isArmed = false;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, freeSpace: path =>
        {
            // The follower is chosen only now, because the large entries can change the coordinator on a busy machine.
            if (Volatile.Read(ref isArmed) && cluster.Member(name).Observer.LeadsIn is null && hangs.TrySetResult())
            {
                resume.Wait(Token);
            }

            return DiskSpace.Free(path);
        })));
        var coordinator = await cluster.CoordinatorAsync();
        var absent = cluster.Names.Last(name => name != coordinator.Name);
        await cluster.StopAsync(absent);

        // Far more than one request holds.
        foreach (var letter in "abcdef")
        {
            await cluster.ProposeAsync(new string(letter, EntryEnvelope.MaxEntryLength));
        }

        Volatile.Write(ref isArmed, true);
        var proposal = Task.Run(() => cluster.ProposeAsync("g"), Token);
        try
        {
            await hangs.Task.SoonAsync();
            await cluster.StartAsync(absent);
            await proposal.WaitAsync(TimeSpan.FromMinutes(1), Token);
        }
        finally
        {
            resume.Set();
        }
    }
}
