using Failover.Audit;
using Failover.Membership;
using Failover.Serialization;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Keys that have come and gone leave nothing behind. Runs alone, because it measures the process's memory.</summary>
[Collection<RunsAlone>]
public sealed class GroupChurnTests(ITestOutputHelper output)
{
    private const int Batch = 1_000;
    private const long Megabyte = 1 << 20;

    /// <summary>The bytes by which the state grows because its indexes and terms get more digits.</summary>
    private const int MaxCounterGrowth = 100;

    [CiFact]
    public Task Ten_thousand_joins_and_leaves_leave_nothing_behind() => ChurnAsync(voters: 1, keys: 10_000);

    [LongFact]
    public Task A_hundred_thousand_joins_and_leaves_on_three_members_leave_nothing_behind() => ChurnAsync(voters: 3, keys: 100_000);

    private async Task ChurnAsync(int voters, int keys)
    {
        await using var cluster = new TestCluster(
            voters, failover => failover.AddElectionGroup("tenant").AddLeaderService<Idle>("tenant"), TolerantTimings.Apply);
        await cluster.StartAsync();

        // The first batches fill the audit trail and the buffers, which have fixed sizes.
        await RunAsync(-3 * Batch, 0);
        var before = Measure();
        await RunAsync(0, keys);
        var after = Measure();

        // Replication leaves buffers in the runtime's shared array pool, which releases them in collections after a minute without use.
        var maxMemory = before.Memory + (voters * 3 * Megabyte);
        for (var seconds = 0; seconds < 150 && after.Memory > maxMemory; seconds++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
            after = Measure();
        }

        output.WriteLine($"Before: {before}\nAfter: {after}");
        Assert.InRange(after.Memory, 0, maxMemory);
        Assert.InRange(after.State, 0, before.State + MaxCounterGrowth);
        Assert.InRange(after.AuditRecords, 0, AuditTrail.Length);
        Assert.InRange(after.Results, 0, ClusterState.ResultsLength);
        Assert.InRange(after.Directory, 0, before.Directory + (12 * Megabyte));

        async Task RunAsync(int from, int to)
        {
            for (var first = from; first < to; first += Batch)
            {
                await SetAsync([.. Enumerable.Range(first, Batch).Select(key => $"{key}")]);
                await Eventually.TrueAsync(
                    () => cluster.Running.Sum(member => member.Groups.GetJoined("tenant").Count(joined => joined.IsLeader)) == Batch);
            }

            await SetAsync([]);
            await Eventually.TrueAsync(() => cluster.Running.All(member => member.Operations().Status.Elections is []));
        }

        Task SetAsync(string[] wanted) => Task.WhenAll(
            cluster.Running.Select(member => member.Groups.SetAsync("tenant", wanted, TestContext.Current.CancellationToken))).SoonAsync();

        Footprint Measure()
        {
            var state = cluster["n1"].Host.Services.GetRequiredService<ClusterFeed>().State;
            var files = new DirectoryInfo(cluster.DataDirectory("n1")).EnumerateFiles("*", SearchOption.AllDirectories);
            return new Footprint(
                GC.GetTotalMemory(forceFullCollection: true),
                CoreCodec.Encode(state with { Audit = AuditTrail.Empty, ResultOrder = [] }).Length,
                state.Audit.Records.Count + state.Audit.EarlierDecisions.Count(),
                state.Results.Count,
                files.Sum(file => file.Length));
        }
    }

    /// <summary>
    /// Sizes in bytes. The state's two bounded lists are counted instead: the length of the audit records depends on which events came
    /// last, and each handover of the balancer leaves a command result.
    /// </summary>
    private sealed record Footprint(long Memory, long State, int AuditRecords, int Results, long Directory);

    private sealed class Idle : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
