using System.Diagnostics;
using Failover.Testing;

namespace Failover.Benchmarks.Compared;

/// <summary>Measures how much a process that exits slowly delays the failover, in interleaved runs on one cluster.</summary>
internal static class CrashSuite
{
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromMinutes(2);

    private static readonly CrashKind[] Kinds =
    [
        new("SIGKILL", HeapMebibytes: 0, WritesDump: false),
        new("SIGKILL with a 2 GiB heap", HeapMebibytes: 2048, WritesDump: false),
        new("Unhandled exception with a crash dump", HeapMebibytes: 0, WritesDump: true),
    ];

    public static async Task RunAsync(int runs)
    {
        var directory = Directory.CreateTempSubdirectory("failover-dumps-").FullName;
        try
        {
            await MeasureAsync(Path.Combine(directory, "dump"), runs);
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }

    private static async Task MeasureAsync(string dumpFile, int runs)
    {
        var times = Kinds.ToDictionary(kind => kind, _ => new List<double>());
        await using var cluster = new BenchCluster(Contender.Failover.Build with { DumpFile = dumpFile });
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began")).Member;
        for (var run = 0; run < runs; run++)
        {
            for (var turn = 0; turn < Kinds.Length; turn++)
            {
                // The order rotates, so that no kind always follows the same one.
                var kind = Kinds[(run + turn) % Kinds.Length];
                await using var process = cluster.Member(leader);
                await PrepareAsync(cluster, process, kind);

                var crashedAt = Stopwatch.GetTimestamp();
                await CrashAsync(process, kind);
                var successor = await cluster.NextAsync("began");
                times[kind].Add(Stopwatch.GetElapsedTime(crashedAt, successor.At).TotalMilliseconds);

                await process.Exited.WaitAsync(ExitTimeout, TimeProvider.System);
                if (kind.WritesDump && !File.Exists(dumpFile))
                {
                    throw new InvalidOperationException("The runtime wrote no crash dump. Check that it may use ptrace.");
                }

                File.Delete(dumpFile);
                cluster.Start(leader);
                leader = successor.Member;
            }
        }

        Console.WriteLine($"Time without a leader in milliseconds:\n\n{Samples.Header}");
        foreach (var kind in Kinds)
        {
            Console.WriteLine(new Samples(kind.Name, times[kind], MemberBuild.Own.Name).ToRow());
        }
    }

    private static async Task PrepareAsync(BenchCluster cluster, MemberProcess leader, CrashKind kind)
    {
        await leader.WriteLineAsync($"allocate {kind.HeapMebibytes}");
        await cluster.NextAsync("allocated");
        await Quiescence.WaitAsync(cluster.Members, Contender.Failover.Settle);
        if (cluster.TakeLast("began") is not null)
        {
            throw new InvalidOperationException("The leader changed without a fault. Run the benchmark on an idle machine.");
        }
    }

    private static async Task CrashAsync(MemberProcess leader, CrashKind kind)
    {
        if (kind.WritesDump)
        {
            await leader.WriteLineAsync("throw");
        }
        else
        {
            leader.Send(ProcessSignal.Kill);
        }
    }
}
