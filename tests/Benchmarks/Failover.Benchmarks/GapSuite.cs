using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>
/// Measures the time without a program after it crashes under <c>failover run</c>. The baselines are the program's start time, and the
/// failover of an application in the same cluster.
/// </summary>
internal static class GapSuite
{
    private static readonly string[] Script = ["-c", "echo started $$; exec sleep 86400"];
    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(3);

    public static async Task RunAsync(int runs, string cli)
    {
        await using var cluster = new BenchCluster(MemberBuild.Own);
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began", MaxWaitTime)).Member;
        List<double> gaps = [], starts = [], failovers = [];
        for (var run = 0; run < runs; run++)
        {
            gaps.Add(await MeasureGapAsync(cluster, cli, $"gap{run}"));
            starts.Add(await MeasureStartAsync());

            await Quiescence.WaitAsync(cluster.Members, TimeSpan.Zero);
            var killed = Stopwatch.GetTimestamp();
            await cluster.Member(leader).DisposeAsync();
            var next = await cluster.NextAsync("began");
            failovers.Add(Stopwatch.GetElapsedTime(killed, next.At).TotalMilliseconds);
            cluster.Start(leader);
            leader = next.Member;
        }

        Console.WriteLine(Samples.Header);
        Console.WriteLine(new Samples("Crash of the program, until the next one runs (ms)", gaps).ToRow());
        Console.WriteLine(new Samples("Baseline: start of the program (ms)", starts).ToRow());
        Console.WriteLine(new Samples("Baseline: crash of an application, until the new leader (ms)", failovers).ToRow());
    }

    /// <summary>Uses new wrappers, so that the crash and the promotion are the first in their processes, as in production.</summary>
    private static async Task<double> MeasureGapAsync(BenchCluster cluster, string cli, string election)
    {
        var starts = new ProgramStarts();
        var voters = string.Join(',', cluster.Addresses);
        await using var first = StartWrapper($"{election}-a");
        await using var second = StartWrapper($"{election}-b");
        using var program = Process.GetProcessById((await starts.NextAsync()).ProcessId);
        await Quiescence.WaitAsync([.. cluster.Members, first, second], Settle);

        var killed = Stopwatch.GetTimestamp();
        program.Kill();
        return Stopwatch.GetElapsedTime(killed, (await starts.NextAsync()).At).TotalMilliseconds;

        MemberProcess StartWrapper(string name) =>
            MemberProcess.Start(name, cli, ["run", election, "--member", name, "--join", voters, "--", "sh", .. Script], starts.Read);
    }

    private static async Task<double> MeasureStartAsync()
    {
        var starts = new ProgramStarts();
        var began = Stopwatch.GetTimestamp();
        await using var program = MemberProcess.Start("program", "sh", Script, starts.Read);
        return Stopwatch.GetElapsedTime(began, (await starts.NextAsync()).At).TotalMilliseconds;
    }

    private sealed record ProgramStart(int ProcessId, long At);

    /// <summary>The starts that programs announce in their output.</summary>
    private sealed class ProgramStarts
    {
        private readonly Channel<ProgramStart> _starts = Channel.CreateUnbounded<ProgramStart>();

        public void Read(string line)
        {
            if (line.Split(' ') is ["started", var id])
            {
                _starts.Writer.TryWrite(new ProgramStart(int.Parse(id, CultureInfo.InvariantCulture), Stopwatch.GetTimestamp()));
            }
        }

        public Task<ProgramStart> NextAsync() => _starts.Reader.ReadAsync().AsTask().WaitAsync(MaxWaitTime, TimeProvider.System);
    }
}
