using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Clusters that run side by side, so that a slow minute of the machine affects all of them.</summary>
internal sealed class ClusterGroup(IEnumerable<MemberBuild> builds) : IAsyncDisposable
{
    /// <summary>Covers the warm-up, and the ten seconds after which a coordinator that also leads steps down.</summary>
    private static readonly TimeSpan StartupTime = TimeSpan.FromSeconds(12);

    public IReadOnlyList<BenchCluster> Clusters { get; } = [.. builds.Select(build => new BenchCluster(build))];

    public IEnumerable<MemberProcess> Members => Clusters.SelectMany(cluster => cluster.Members);

    /// <summary>Returns when every cluster has a leader and is idle.</summary>
    public async Task StartAsync()
    {
        foreach (var cluster in Clusters)
        {
            cluster.StartAll();
            await cluster.NextAsync("began");
        }

        await Quiescence.WaitAsync(Members, StartupTime);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in Clusters)
        {
            await cluster.DisposeAsync();
        }
    }
}
