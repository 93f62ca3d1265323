using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class ChurnTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The invariants "agreement" and "nothing lost" (docs/design/leases.md), while members come and go.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Members_agree_and_lose_nothing_under_churn(int seed)
    {
        var random = new Random(seed);
        await using var cluster = await RaftTestCluster.StartAsync(3, entriesPerSnapshot: 15);
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var proposing = ProposeUntilAsync(cluster, enough.Token);

        for (var round = 0; round < 8; round++)
        {
            var name = cluster.Names.ElementAt(random.Next(3));
            if (random.Next(3) == 0)
            {
                await (await cluster.CoordinatorAsync()).Log.ResignAsync(Token);
            }
            else
            {
                await cluster.StopAsync(name);
                await ProgressAsync(cluster, random.Next(20));
                await cluster.StartAsync(name);
            }

            await ProgressAsync(cluster, random.Next(30));
        }

        await enough.CancelAsync();
        var acknowledged = await proposing;
        await cluster.ProposeAsync("end");
        foreach (var member in cluster.Running)
        {
            await member.Machine.Changed.UntilAsync(() => member.Machine.Entries.Contains("end"), $"{member.Name} has caught up");
        }

        var histories = cluster.Running.Select(member => member.Machine.Entries).ToArray();
        Assert.All(histories, history => Assert.Equal(histories[0], history));
        Assert.Equal(histories[0].Length, histories[0].Distinct().Count());
        Assert.Equal(acknowledged, histories[0].Where(acknowledged.ToHashSet().Contains));
        Assert.All(cluster.Running, member => Assert.Null(member.Observer.Failure));
    }

    // Returns when the given number of further entries has been applied on any member.
    private static async Task ProgressAsync(RaftTestCluster cluster, int count)
    {
        var member = cluster.Running.First();
        var target = member.Machine.Entries.Length + count;
        await member.Machine.Changed.UntilAsync(() => member.Machine.Entries.Length >= target, $"{member.Name} has {target} entries");
    }

    private static async Task<List<string>> ProposeUntilAsync(RaftTestCluster cluster, CancellationToken enough)
    {
        var acknowledged = new List<string>();
        for (var number = 0; !enough.IsCancellationRequested; number++)
        {
            var leader = await cluster.CoordinatorAsync();
            try
            {
                await leader.ProposeAsync($"e{number}");
                acknowledged.Add($"e{number}");
            }
            catch (NotCoordinatorException)
            {
                // The outcome is unknown, and the entry is not retried.
            }
        }

        return acknowledged;
    }
}
