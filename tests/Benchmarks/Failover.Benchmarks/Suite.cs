using System.Diagnostics;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Measures every kind of failover, startup and idle cost, for one build after another.</summary>
[UnsupportedOSPlatform("windows")]
internal static class Suite
{
    public static async Task RunAsync(int runs, IReadOnlyList<MemberBuild> builds)
    {
        List<Samples> samples = [await Baseline.ClosingAsync(runs), await Baseline.FlushingAsync(runs), await Baseline.RoundTripAsync(runs), await Baseline.WakingAsync(runs)];
        foreach (var build in builds)
        {
            samples.AddRange((await MeasureAsync(build, runs)).Select(figure => figure with { Build = build.Name }));
        }

        Console.WriteLine(Samples.Header);
        foreach (var row in samples)
        {
            Console.WriteLine(row.ToRow());
        }
    }

    private static async Task<IEnumerable<Samples>> MeasureAsync(MemberBuild build, int runs)
    {
        var few = Math.Max(3, runs / 4);
        var started = await StartingAsync(build, few);
        await using var cluster = new BenchCluster(build);
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began")).Member;
        await Task.Delay(TimeSpan.FromSeconds(20), TimeProvider.System);
        var idle = await IdleAsync(cluster);
        (var killed, leader) = await KilledAsync(cluster, leader, runs);
        (var handedOver, leader) = await HandedOverAsync(cluster, leader, runs);
        (var terminated, leader) = await TerminatedAsync(cluster, leader, Math.Max(3, runs / 2));
        (var stopped, leader) = await StoppedAsync(cluster, leader, few);
        var coordinatorKilled = await CoordinatorKilledAsync(cluster, leader, few);
        return [started, .. idle, .. killed, handedOver, terminated, stopped, .. coordinatorKilled, await BothKilledAsync(cluster, leader, few)];
    }

    private static async Task<Samples> StartingAsync(MemberBuild build, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            await using var cluster = new BenchCluster(build);
            var begun = Stopwatch.GetTimestamp();
            cluster.StartAll();
            times.Add(Milliseconds(begun, (await cluster.NextAsync("began")).At));
        }

        return new Samples("Startup of three processes, until the first leader (ms)", times);
    }

    private static async Task<Samples[]> IdleAsync(BenchCluster cluster)
    {
        var period = TimeSpan.FromSeconds(10);
        var before = cluster.Members.ToDictionary(member => member.Name, member => member.ProcessorTime);
        await Task.Delay(period, TimeProvider.System);
        return
        [
            new("Idle member: CPU (% of a core)", [.. cluster.Members.Select(member => (member.ProcessorTime - before[member.Name]) / period * 100)]),
            new("Idle member: resident memory (MB)", [.. cluster.Members.Select(member => member.ResidentBytes / 1e6)]),
        ];
    }

    /// <summary>Repeatedly kills and restarts the leader.</summary>
    public static async Task<(Samples[] Samples, string Leader)> KilledAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> times = [];
        List<double> closings = [];
        for (var run = 0; run < runs; run++)
        {
            using var witness = await cluster.ConnectAsync(leader);
            var closed = Baseline.ClosedAsync(witness);
            var at = Stopwatch.GetTimestamp();
            cluster.Member(leader).Send(ProcessSignal.Kill);
            var next = await cluster.NextAsync("began");
            times.Add(Milliseconds(at, next.At));
            closings.Add(Milliseconds(at, await closed));
            await RestartAsync(cluster, leader);
            leader = next.Member;
        }

        return (
            [
                new("Leader killed (ms)", times),
                new("Of that, until the kernel closed its connections (ms)", closings),
            ],
            leader);
    }

    private static async Task<(Samples Samples, string Leader)> HandedOverAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            await cluster.Member(leader).WriteLineAsync("hand-over");
            var ended = await cluster.NextAsync("ended");
            var next = await cluster.NextAsync("began");
            times.Add(Milliseconds(ended.At, next.At));
            leader = next.Member;
        }

        return (new Samples("Handover, time without a leader (ms)", times), leader);
    }

    private static async Task<(Samples Samples, string Leader)> TerminatedAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            cluster.Member(leader).Send(ProcessSignal.Terminate);
            var ended = await cluster.NextAsync("ended");
            var next = await cluster.NextAsync("began");
            times.Add(Milliseconds(ended.At, next.At));
            await RestartAsync(cluster, leader);
            leader = next.Member;
        }

        return (new Samples("Graceful shutdown, time without a leader (ms)", times), leader);
    }

    private static async Task<(Samples Samples, string Leader)> StoppedAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            var at = Stopwatch.GetTimestamp();
            cluster.Member(leader).Send(ProcessSignal.Stop);
            var next = await cluster.NextAsync("began");
            times.Add(Milliseconds(at, next.At));
            cluster.Member(leader).Send(ProcessSignal.Continue);
            await SettleAsync(cluster);
            leader = next.Member;
        }

        return (new Samples("Leader frozen with SIGSTOP (ms)", times), leader);
    }

    private static async Task<Samples[]> CoordinatorKilledAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> changes = [];
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            var coordinator = await OtherThanLeaderAsync(cluster, leader);
            await cluster.AwaitSuccessorAsync(leader, coordinator);
            var at = Stopwatch.GetTimestamp();
            cluster.Member(coordinator).Send(ProcessSignal.Kill);
            var lines = await cluster.WithinAsync(TimeSpan.FromSeconds(3));
            changes.Add(lines.Count(line => line.What is "began" or "ended"));
            times.AddRange(lines.Where(line => line.What == "succeeded").Select(line => Milliseconds(at, line.At)));
            await RestartAsync(cluster, coordinator);
        }

        return
        [
            new("Coordinator killed: leadership changes", changes),
            new("Coordinator killed, until its successor (ms)", times),
        ];
    }

    /// <summary>Kills a leader that is also the coordinator, before it steps down as coordinator.</summary>
    private static async Task<Samples> BothKilledAsync(BenchCluster cluster, string leader, int runs)
    {
        List<double> times = [];
        for (var run = 0; run < runs; run++)
        {
            var coordinator = await OtherThanLeaderAsync(cluster, leader);
            await cluster.Member(leader).WriteLineAsync($"hand-over {coordinator}");
            await cluster.NextAsync("began");
            var at = Stopwatch.GetTimestamp();
            cluster.Member(coordinator).Send(ProcessSignal.Kill);
            var next = await cluster.NextAsync("began");
            times.Add(Milliseconds(at, next.At));
            await RestartAsync(cluster, coordinator);
            leader = next.Member;
        }

        return new Samples("Leader killed that is also the coordinator (ms)", times);
    }

    /// <summary>Waits until the coordinator is not the leader. A coordinator that leads steps down after ten seconds.</summary>
    private static async Task<string> OtherThanLeaderAsync(BenchCluster cluster, string leader)
    {
        const int Tries = 20;
        for (var attempt = 0; attempt < Tries; attempt++)
        {
            var coordinator = await cluster.CoordinatorAsync("n1");
            if (coordinator != leader && coordinator != "-")
            {
                return coordinator;
            }

            await SettleAsync(cluster);
        }

        throw new InvalidOperationException($"The leader, {leader}, is still the coordinator, or there is no coordinator.");
    }

    private static async Task RestartAsync(BenchCluster cluster, string name)
    {
        await cluster.Member(name).DisposeAsync();
        cluster.Start(name);
        await SettleAsync(cluster);
    }

    /// <summary>Waits for a restarted member to rejoin and warm up, so that every run has three candidates.</summary>
    private static Task SettleAsync(BenchCluster cluster) => Quiescence.WaitAsync(cluster.Members, TimeSpan.FromSeconds(7));

    private static double Milliseconds(long from, long to) => Stopwatch.GetElapsedTime(from, to).TotalMilliseconds;
}
