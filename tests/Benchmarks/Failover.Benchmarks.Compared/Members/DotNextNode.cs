using System.Globalization;
using System.Net;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.Membership;

namespace Failover.Benchmarks.Compared.Members;

/// <summary>A DotNext Raft node over TCP with static membership, set up as in its documentation. The Raft leader is the leader.</summary>
internal sealed class DotNextNode(RaftCluster cluster) : IElection
{
    public static async Task RunAsync(string member, string[] ports)
    {
        IPEndPoint[] members = [.. ports.Select(port => new IPEndPoint(IPAddress.Loopback, int.Parse(port, CultureInfo.InvariantCulture)))];
        var own = members[int.Parse(member.AsSpan(1), CultureInfo.InvariantCulture) - 1];

        // Null keeps the membership in memory.
        var settings = new RaftCluster.TcpConfiguration(own) { ConfigurationStorage = null, ColdStart = false };
        var list = ((InMemoryClusterConfigurationStorage<EndPoint>)settings.ConfigurationStorage!).CreateInitialConfigurationBuilder();
        list.UnionWith(members);
        list.Build();
        await using var cluster = new RaftCluster(settings) { AuditTrail = new ConsensusOnlyState() };
        await cluster.StartAsync(CancellationToken.None);
        await ElectedHost.RunAsync(new DotNextNode(cluster));
        await cluster.StopAsync(CancellationToken.None);
    }

    public async Task LeadAsync(Func<CancellationToken, Task> act, CancellationToken stopping)
    {
        var leading = await cluster.WaitForLeadershipAsync(stopping);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(leading, stopping);
        await act(ending.Token);
    }
}
