using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>Raft adopts every later term, and no election is possible after the maximum one.</summary>
public sealed class RaftTermTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0, RaftTermGuard.MaxLead, false)]
    [InlineData(0, RaftTermGuard.MaxLead + 1, true)]
    [InlineData(7, RaftTermGuard.MaxLead + 7, false)]
    [InlineData(7, RaftTermGuard.MaxLead + 8, true)]
    [InlineData(7, long.MaxValue, true)]
    [InlineData(long.MaxValue - 1, long.MaxValue, false)]
    [InlineData(7, long.MinValue, false)]
    [InlineData(7, 1, false)]
    public void A_term_far_ahead_is_rejected_and_reported(long own, long theirs, bool isRejected)
    {
        List<(string, long)> refused = [];
        var guard = new RaftTermGuard(() => own, (member, raftTerm) => refused.Add((member, raftTerm)));

        if (isRejected)
        {
            Assert.Throws<InvalidDataException>(() => guard.Check("m3", theirs));
            Assert.Equal([("m3", theirs)], refused);
        }
        else
        {
            guard.Check("m3", theirs);
            Assert.Empty(refused);
        }
    }

    /// <summary>The member responds to the coordinator's entries, requests votes, and tries to spread its Raft term.</summary>
    [Fact]
    public async Task A_member_near_the_maximum_Raft_term_is_reported_and_does_not_affect_the_others()
    {
        const long LastTerms = long.MaxValue - 1_000;
        await using var cluster = await RaftTestCluster.StartAsync(3);
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();
        var broken = cluster.Names.First(name => name != coordinator.Name);
        await cluster.StopAsync(broken);
        await using (var log = await OpenLog.OpenAsync(
            cluster.SettingsOf(broken), new ListMachine(), TestEpochs.Create(), () => long.MaxValue, _ => { }, Token))
        {
            await ((IPersistentState)log.Storage).UpdateTermAsync(LastTerms, resetLastVote: true, Token);
            await log.Storage.PersistHardStateAsync(Token);
        }

        await cluster.StartAsync(broken);
        RaftTestMember[] others = [.. cluster.Running.Where(member => member.Name != broken)];
        await Task.WhenAll(others.Select(other => other.Observer.Changed.UntilAsync(() => !other.Observer.RejectedTerms.IsEmpty, "a report")));

        Assert.All(others, other => Assert.All(other.Observer.RejectedTerms, name => Assert.Equal(broken, name)));

        await cluster.ProposeAsync("b");
        await Task.WhenAll(others.Select(other => other.Machine.UntilAsync("a", "b")));
        Assert.All(others, other => Assert.InRange(other.Log.RaftTerm, 1, 1_000));
        Assert.DoesNotContain("b", cluster.Member(broken).Machine.Entries);
    }
}
