namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>A leader that a scenario expects to remain in place.</summary>
internal sealed class StableLeader(IRaftCluster cluster, string leader, long raftTerm)
{
    public string Leader => leader;

    public long RaftTerm => raftTerm;

    private bool IsOver => cluster.View(leader).LeadsIn != raftTerm;

    /// <exception cref="LeaderChangedException">The leadership has ended.</exception>
    public async Task UntilAsync(Func<bool> condition, string what)
    {
        await cluster.UntilAsync(() => IsOver || condition(), what);
        EnsureStillLeading();
    }

    /// <exception cref="LeaderChangedException">The leadership has ended.</exception>
    public async Task CommitAsync(string entry)
    {
        if (!await cluster.ProposeAsync((leader, raftTerm), entry))
        {
            await AwaitEndAsync();
        }
    }

    /// <exception cref="LeaderChangedException">The leadership has ended.</exception>
    public async Task ConfirmAsync()
    {
        if (!await cluster.ConfirmAsync(leader, raftTerm))
        {
            await AwaitEndAsync();
        }
    }

    /// <summary>Waits until a member has applied what the leader has.</summary>
    /// <exception cref="LeaderChangedException">The leadership has ended.</exception>
    public Task UntilAppliedAsync(string member) =>
        UntilAsync(() => cluster.View(member).Contents.SequenceEqual(cluster.View(leader).Contents), $"{member} has what {leader} has");

    /// <summary>A request may fail only at the end of a leadership, possibly before that end is reported.</summary>
    private async Task AwaitEndAsync()
    {
        await cluster.UntilAsync(() => IsOver, $"{leader}, which refuses, leads no longer");
        EnsureStillLeading();
    }

    private void EnsureStillLeading()
    {
        if (IsOver)
        {
            throw new LeaderChangedException($"{leader} does not lead any more in Raft term {raftTerm}.");
        }
    }
}
