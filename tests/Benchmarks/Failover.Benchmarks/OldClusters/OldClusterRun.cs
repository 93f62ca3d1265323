using System.Diagnostics;
using Failover.Benchmarks.Servers;
using Failover.Testing;
using Failover.TestSupport;

namespace Failover.Benchmarks.OldClusters;

/// <summary>Restarts three voters on a state with full histories, admits replicas, and kills the one that leads.</summary>
internal sealed class OldClusterRun(CliVoters voters, int elections)
{
    private const double MiB = 1024 * 1024;

    private readonly OrderedDictionary<string, double> _figures = [];
    private readonly List<ReplicaProcess> _replicas = [];
    private readonly long[] _voterPeaks = new long[CliVoters.Size];
    private long _replicaPeak;

    private TimeSpan MaxStepTime => TimeSpan.FromSeconds(30 + (elections / 500));

    /// <summary>Returns the figures of one run, up to the step that fails.</summary>
    /// <param name="elections">The number of elections.</param>
    /// <param name="limitMiB">The memory limit of a container, of which .NET gives the heap 75%; 0 for none.</param>
    /// <param name="build">A JIT build of the CLI.</param>
    public static async Task<IReadOnlyDictionary<string, double>> RunAsync(int elections, int limitMiB, MemberBuild build)
    {
        var limit = new Dictionary<string, string> { ["DOTNET_GCHeapHardLimit"] = $"{((long)limitMiB << 20) * 3 / 4:x}" };
        var directory = Directory.CreateTempSubdirectory("failover-old-");
        try
        {
            await using var cluster = new CliVoters(build, directory.FullName)
            {
                Surroundings = new ProcessSurroundings { Environment = limit },
                Output = Console.Error.WriteLine,
            };
            var names = TenantReplica.Keys(elections).Select(key => new ElectionKey(TenantReplica.Group, key).Election);
            var run = new OldClusterRun(cluster, elections);
            run.Record("Snapshot (MiB)", OldState.Store(directory.FullName, cluster.Addresses, names) / MiB);
            await run.MeasureAsync();
            return run._figures;
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private void Record(string figure, double value)
    {
        _figures.Add(figure, value);
        Console.WriteLine($"  {figure,-58}{value,10:0.##}");
    }

    private static long PeakOf(MemberProcess member)
    {
        using var process = Process.GetProcessById(member.Id);
        return process.PeakWorkingSet64;
    }

    private async Task MeasureAsync()
    {
        try
        {
            await RunStepsAsync();
            Record("Peak memory of a voter (MiB)", Math.Max(_voterPeaks.Max(), voters.Processes.Max(PeakOf)) / MiB);
            Record("Peak memory of a replica (MiB)", _replicaPeak / MiB);
        }
        catch (Exception error) when (error is TimeoutException or InvalidOperationException)
        {
            Console.WriteLine($"  Failed: {error.Message}");
        }
        finally
        {
            foreach (var replica in _replicas)
            {
                await replica.Process.DisposeAsync();
            }
        }
    }

    private async Task RunStepsAsync()
    {
        var began = Stopwatch.GetTimestamp();
        await voters.StartAsync();
        Record("Restart of all voters, until ready (s)", Stopwatch.GetElapsedTime(began).TotalSeconds);

        // The voters' warm-up must not count as the cost of the join.
        await Task.Delay(TimeSpan.FromSeconds(4), TimeProvider.System);
        long[] before = [.. voters.Processes.Select(voter => voter.ResidentBytes)];
        var leader = StartReplica();
        await TimeAsync("Start of a replica, until it has joined (s)", () => leader.HasJoined);
        Record("Extra memory of a voter for that join (MiB)", _voterPeaks.Zip(before, (peak, idle) => peak - idle).Max() / MiB);
        await leader.RegisterAsync();
        await TimeAsync("Until that replica leads all elections (s)", () => leader.Leading == elections);

        ReplicaProcess[] standbys = [StartReplica(), StartReplica(), StartReplica()];
        await Task.WhenAll(standbys.Select(standby => standby.RegisterAsync()));
        await TimeAsync("Start of three more at once, until they are candidates (s)", () => standbys.All(standby => standby.IsCandidate));

        // A lease that the joins have starved expires during this pause, and the replicas finish their warm-up.
        await Task.Delay(TimeSpan.FromSeconds(5), TimeProvider.System);
        Record("Leaderships lost so far", _replicas.Sum(replica => replica.Lost));

        _replicas.Remove(leader);
        await using (leader.Process)
        {
            leader.Process.Send(ProcessSignal.Kill);
            await TimeAsync("Crash of the leader, until all are led again (s)", () => standbys.Sum(next => next.Leading) == elections);
        }

        Record("Leaderships lost by its successors", standbys.Sum(next => next.Lost));
    }

    private ReplicaProcess StartReplica()
    {
        _replicas.Add(new ReplicaProcess(_replicas.Count, elections, voters));
        return _replicas[^1];
    }

    /// <summary>Records the time until a condition holds, and samples the resident memory meanwhile.</summary>
    private async Task TimeAsync(string figure, Func<bool> isDone)
    {
        var began = Stopwatch.GetTimestamp();
        while (!isDone())
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
            var members = voters.Processes.Concat(_replicas.Select(replica => replica.Process));
            if (members.FirstOrDefault(member => member.HasExited) is { } exited)
            {
                throw new InvalidOperationException($"{exited.Name} exited with {exited.ExitCode} during \"{figure}\".");
            }

            if (Stopwatch.GetElapsedTime(began) > MaxStepTime)
            {
                throw new TimeoutException($"\"{figure}\" took more than {MaxStepTime.TotalSeconds} s.");
            }

            _replicaPeak = Math.Max(_replicaPeak, _replicas.Max(replica => replica.Process.ResidentBytes));
            foreach (var (index, voter) in voters.Processes.Index())
            {
                _voterPeaks[index] = Math.Max(_voterPeaks[index], voter.ResidentBytes);
            }
        }

        Record(figure, Stopwatch.GetElapsedTime(began).TotalSeconds);
    }
}
