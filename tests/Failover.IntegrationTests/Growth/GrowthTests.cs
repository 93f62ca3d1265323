using System.Diagnostics;
using Failover.Audit;
using Failover.Diagnostics;
using Failover.Serialization;
using Failover.Storage;

namespace Failover.IntegrationTests.Growth;

/// <summary>A cluster's use of resources does not depend on its age. Runs alone, because it measures the whole process.</summary>
/// <remarks>The heap varies too much to reveal a few bytes per name. <c>DepartedReplicaTests</c> covers that case.</remarks>
[Collection<RunsAlone>]
public sealed class GrowthTests(ITestOutputHelper output) : IDisposable
{
    private const int DeploymentsPerRound = ElectionState.HistoryLength;
    private const int DeploymentsPerSample = 4;
    private const int LargeObjectHeap = 3;
    private const long Megabyte = 1 << 20;

    /// <summary>Enough commands to fill the megabyte of entries that voters retain for non-voting members.</summary>
    private const int InitialCommands = 8_000;

    private readonly MetricSeries _series = new();

    [LongFact]
    public async Task Deployments_with_new_replica_names_stop_increasing_the_use_of_resources()
    {
        // Every round must include a log compaction, or the peaks would not be comparable.
        Failpoints.EntriesPerSnapshot = 100;
        await using var cluster = new DeployedCluster();
        await cluster.StartAsync();
        while (cluster.State.Audit.Count < InitialCommands)
        {
            await cluster.PauseAndResumeAsync();
        }

        await RunRoundAsync(cluster);
        var filled = cluster.State;
        List<Footprint> rounds = [];
        while (rounds.Count < 10)
        {
            rounds.Add(await RunRoundAsync(cluster));
        }

        var early = Footprint.PeakOf(rounds[..3]);
        var late = Footprint.PeakOf(rounds[^3..]);
        output.WriteLine($"Early: {early}\nLate: {late}");

        // Few samples coincide with the directory's peak: two log pages, two snapshots and the next one, and some small files.
        var maxDirectory = (2 * RaftPageFiles.DataPageLength) + (3 * early.State) + (Megabyte / 4);

        // The margins are for counters that get more digits, and for timing. Large objects vary most, because the
        // runtime pools buffers per thread.
        Assert.Multiple(
            () => AssertBuffersAreFull(filled),
            () => Assert.InRange(late.State, 1, early.State * 102 / 100),
            () => Assert.InRange(late.Directory, 1, maxDirectory),
            () => Assert.InRange(late.SmallObjects, 1, early.SmallObjects + (3 * Megabyte)),
            () => Assert.InRange(late.LargeObjects, 1, early.LargeObjects + (24 * Megabyte)),
            () => Assert.InRange(late.Threads, 1, early.Threads + 20),
            () => Assert.InRange(late.Handles, 0, early.Handles + 40),
            () => Assert.InRange(late.Series, 1, early.Series + 20),
            () => Assert.All(_series.Collect(), name => Assert.DoesNotContain(DeployedCluster.ReplicaPrefix, name, StringComparison.Ordinal)));
    }

    public void Dispose()
    {
        Failpoints.EntriesPerSnapshot = null;
        _series.Dispose();
    }

    private static void AssertBuffersAreFull(ClusterState state)
    {
        Assert.Equal(AuditTrail.Length, state.Audit.Records.Count);
        Assert.Equal(OperatorDecisions.Capacity, state.Audit.Decisions.Records.Count);
        Assert.Equal(ClusterState.ResultsLength, state.Results.Count);
        Assert.All(state.Elections.Values, election => Assert.Equal(ElectionState.HistoryLength, election.History.Length));
    }

    /// <summary>A compaction may delete a file after it was listed. <see cref="FileInfo.Exists"/> also caches the length.</summary>
    private static long SizeOf(string directory) => Directory.EnumerateFiles(directory, "*", SearchOption.AllDirectories)
        .Select(path => new FileInfo(path))
        .Sum(file => file.Exists ? file.Length : 0);

    private async Task<Footprint> RunRoundAsync(DeployedCluster cluster)
    {
        var clock = Stopwatch.StartNew();
        List<Footprint> samples = [];
        for (var deployment = 1; deployment <= DeploymentsPerRound; deployment++)
        {
            await cluster.DeployAsync();
            await cluster.PauseAndResumeAsync();
            if (deployment % DeploymentsPerSample == 0)
            {
                samples.Add(Measure(cluster));
            }
        }

        var peak = Footprint.PeakOf(samples);
        output.WriteLine($"{cluster.Deployments} deployments, index {cluster.State.Index}, {clock.Elapsed.TotalSeconds:F1} s: {peak}");
        return peak;
    }

    private Footprint Measure(DeployedCluster cluster)
    {
        GC.Collect();
        var collection = GC.GetGCMemoryInfo(GCKind.FullBlocking);
        var large = collection.GenerationInfo[LargeObjectHeap];
        var largeBytes = large.SizeAfterBytes - large.FragmentationAfterBytes;
        using var process = Process.GetCurrentProcess();
        return new Footprint(
            CoreCodec.Encode(cluster.State).Length,
            cluster.DataDirectories.Max(SizeOf),
            collection.HeapSizeBytes - collection.FragmentedBytes - largeBytes,
            largeBytes,
            process.Threads.Count,
            process.HandleCount,
            _series.Collect().Count);
    }
}
