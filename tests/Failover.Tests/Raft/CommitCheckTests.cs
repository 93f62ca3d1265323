using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Raft;

namespace Failover.Tests.Raft;

/// <summary>A member whose committed entries differ from the coordinator's must not continue.</summary>
public sealed class CommitCheckTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <param name="entriesPerSnapshot">1 stores the wrong entries in a snapshot.</param>
    /// <param name="wrongEntries">Fewer or more than the entries that the others commit instead.</param>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 20)]
    [InlineData(2_000, 1)]
    public async Task A_member_that_has_committed_other_entries_fails_with_the_reason(int entriesPerSnapshot, int wrongEntries)
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        await cluster.ProposeAsync("a");
        await cluster.Member("m3").Machine.UntilAsync("a");
        await cluster.StopAllAsync();
        await using (var log = await OpenLog.OpenAsync(
            cluster.SettingsOf("m3") with { EntriesPerSnapshot = entriesPerSnapshot },
            new ListMachine(), TestEpochs.Create(), () => long.MaxValue, error => Assert.Fail(error.Message), Token))
        {
            // The last append persists the commit index of the one before it.
            for (var entry = 0; entry <= wrongEntries; entry++)
            {
                await log.Storage.CommitAllAsync();
                var raftTerm = log.Storage.RaftTerm;
                await log.Storage.FlushInBackgroundAsync(await log.Storage.AppendProposalAsync(
                    new BinaryLogEntry { Term = raftTerm, Content = EntryEnvelope.Seal(raftTerm, "wrong"u8) }, Token));
            }
        }

        await Task.WhenAll(cluster.StartAsync("m1"), cluster.StartAsync("m2"));
        await cluster.ProposeAsync("b");
        await cluster.ProposeAsync("c");
        var member = await cluster.StartAsync("m3");

        await member.Observer.Changed.UntilAsync(() => member.Observer.Failure is not null, "it fails");
        Assert.Contains("so their states differ. Replace this member's", member.Observer.Failure!.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("c", member.Machine.Entries);
        await cluster.StopAsync("m3");
        await cluster.ProposeAsync("d");
    }

    [Fact]
    public async Task A_deposed_leader_proves_no_conflict()
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(3);
        await cluster.ProposeAsync("a");
        var member = cluster.Member("m3");
        await member.Machine.UntilAsync("a");
        var committed = member.Log.Storage.LastCommittedEntryIndex;
        var earlier = await member.Log.Storage.ReadTermAsync(committed) - 1;

        var response = await member.Log.Node.HandleAsync("m1", new RaftRequest.Append(earlier, committed, earlier, 0, []));

        Assert.Equal((RaftVerdict.No, null), (response.Verdict, member.Observer.Failure));
    }
}
