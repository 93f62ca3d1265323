using System.Diagnostics;
using Failover.Benchmarks.Servers;
using Failover.Testing;
using Failover.TestSupport;

namespace Failover.Benchmarks.OldClusters;

/// <summary>Restarts three voters on a state with full histories, admits replicas, kills the one that leads, and adds a voter.</summary>
internal sealed class OldClusterRun(CliVoters voters, int elections)
{
    private const double MiB = 1024 * 1024;

    private readonly OrderedDictionary<string, double> _figures = [];
    private readonly List<ReplicaProcess> _replicas = [];
    private readonly long[] _voterPeaks = new long[CliVoters.Size];
    private long _replicaPeak;

    private IEnumerable<MemberProcess> Members => voters.Processes.Concat(_replicas.Select(replica => replica.Process));

    private int Lost => _replicas.Sum(replica => replica.Lost);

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
            await RestartAndJoinAsync();
            await KillLeaderAsync();
            Record("Peak memory of a voter (MiB)", Math.Max(_voterPeaks.Max(), voters.Processes.Max(PeakOf)) / MiB);
            Record("Peak memory of a replica (MiB)", _replicaPeak / MiB);
            await AddVoterAsync();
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

    private async Task RestartAndJoinAsync()
    {
        var began = Stopwatch.GetTimestamp();
        await voters.StartAsync();
        Record("Restart of all voters, until ready (s)", Stopwatch.GetElapsedTime(began).TotalSeconds);

        // The voters' warm-up must not count as the cost of the join.
        await SettleAsync();
        long[] before = [.. voters.Processes.Select(voter => voter.ResidentBytes)];
        var leader = StartReplica();
        await TimeAsync("Start of a replica, until it has joined (s)", () => leader.HasJoined);
        Record("Extra memory of a voter for that join (MiB)", _voterPeaks.Zip(before, (peak, idle) => peak - idle).Max() / MiB);
        await leader.RegisterAsync();
        await TimeAsync("Until that replica leads all elections (s)", () => leader.Leading == elections);

        ReplicaProcess[] standbys = [StartReplica(), StartReplica(), StartReplica()];
        await Task.WhenAll(standbys.Select(standby => standby.RegisterAsync()));
        await TimeAsync("Start of three more at once, until they are candidates (s)", () => standbys.All(standby => standby.IsCandidate));

        await SettleAsync();
        Record("Leaderships lost so far", Lost);
    }

    private async Task KillLeaderAsync()
    {
        var leader = _replicas[0];
        _replicas.Remove(leader);
        var (cpuBefore, lostBefore) = (Quiescence.CpuTimeOf(Members), Lost);
        await using (leader.Process)
        {
            leader.Process.Send(ProcessSignal.Kill);
            await TimeAsync("Crash of the leader, until all are led again (s)", AreAllLed);
        }

        var cpuTime = Quiescence.CpuTimeOf(Members) - cpuBefore;
        Record("Its CPU time per member and moved election (\u00b5s)", cpuTime.TotalMicroseconds / Members.Count() / elections);
        Record("Leaderships lost by its successors", Lost - lostBefore);
    }

    private async Task AddVoterAsync()
    {
        await voters.StartSpareAsync();
        await SettleAsync();
        var lostBefore = Lost;
        await using var command = voters.AddSpare();
        await TimeAsync("Addition of a voter, with the start of the CLI (s)", () => command.HasExited);
        if (command.ExitCode != 0)
        {
            throw new InvalidOperationException($"The addition of a voter exited with {command.ExitCode}.");
        }

        await SettleAsync();
        Record("Leaderships lost by that addition", Lost - lostBefore);
        Record("Peak memory of a voter after it (MiB)", voters.Processes.Max(PeakOf) / MiB);
    }

    /// <summary>Waits until the members are idle. Their warm-up ends meanwhile, and a lease that was not renewed expires.</summary>
    private async Task SettleAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(3), TimeProvider.System);
        if (!await Quiescence.BecomeIdleAsync(Members, MaxStepTime))
        {
            throw new TimeoutException($"The members were still busy after {MaxStepTime.TotalSeconds} s.");
        }
    }

    private bool AreAllLed() => _replicas.Sum(replica => replica.Leading) == elections;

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
            if (Members.FirstOrDefault(member => member.HasExited) is { } exited)
            {
                throw new InvalidOperationException($"{exited.Name} exited with {exited.ExitCode} during \"{figure}\".");
            }

            if (Stopwatch.GetElapsedTime(began) > MaxStepTime)
            {
                throw new TimeoutException($"\"{figure}\" took more than {MaxStepTime.TotalSeconds} s.");
            }

            _replicaPeak = Math.Max(_replicaPeak, _replicas.Max(replica => replica.Process.ResidentBytes));
            foreach (var (index, voter) in voters.Processes.Take(CliVoters.Size).Index())
            {
                _voterPeaks[index] = Math.Max(_voterPeaks[index], voter.ResidentBytes);
            }
        }

        Record(figure, Stopwatch.GetElapsedTime(began).TotalSeconds);
    }
}
