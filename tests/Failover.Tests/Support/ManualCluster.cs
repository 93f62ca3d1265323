using Failover.Raft;

namespace Failover.Tests;

/// <summary>Clusters whose timeouts are longer than a test waits, so that only the test starts a campaign.</summary>
internal static class ManualCluster
{
    public static RaftTestCluster Create(int size, int entriesPerSnapshot = 2_000, TimeProvider? time = null) => new(size)
    {
        LowerElectionTimeout = TimeSpan.FromMinutes(30),
        EntriesPerSnapshot = entriesPerSnapshot,
        Time = time ?? TimeProvider.System,
    };

    /// <summary>Starts a cluster in which m1 campaigns, and nothing has been proposed.</summary>
    public static async Task<RaftTestCluster> StartEmptyAsync(int size, int entriesPerSnapshot = 2_000, TimeProvider? time = null)
    {
        var cluster = Create(size, entriesPerSnapshot, time);
        await cluster.StartAllAsync();
        cluster.Member("m1").Log.Node.Campaign();
        return cluster;
    }

    /// <summary>Starts a cluster in which m1 coordinates, and all members have applied "a" as entry 2.</summary>
    /// <remarks>The Raft term may be above 1: on a busy machine DotNext discards a victory, and m1 then wins the next term.</remarks>
    public static async Task<RaftTestCluster> StartAsync(int size, int entriesPerSnapshot = 2_000, TimeProvider? time = null)
    {
        var cluster = await StartEmptyAsync(size, entriesPerSnapshot, time);
        await cluster.ProposeAsync("a");
        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilAsync("a")));
        return cluster;
    }

    /// <summary>The request in a frame; null for a response.</summary>
    public static RaftRequest? RequestIn(ReadOnlyMemory<byte> frame) =>
        RaftFrame.Read(frame) is (RaftFrame.Kind.Request, _, var content) ? RaftRequest.Decode(content) : null;

    /// <summary>The response in a frame; null for a request.</summary>
    public static RaftResponse? ResponseIn(ReadOnlyMemory<byte> frame) =>
        RaftFrame.Read(frame).Kind == RaftFrame.Kind.Response ? RaftFrame.ReadResponse(frame).Response : null;

    /// <summary>Waits until DotNext's timer has expired, and it waits for this member's turn.</summary>
    public static Task UntilReadyToCampaignAsync(this RaftTestMember member) =>
        Eventually.TrueAsync(() => !member.Log.Node.Campaigns.Turn.CurrentWait.Task.IsCompleted);
}
