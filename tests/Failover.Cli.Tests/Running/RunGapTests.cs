using System.Diagnostics;
using System.Threading.Channels;

namespace Failover.Cli.Tests.Running;

/// <summary>Compares the time without a program after its crash with the failover of an application in the same cluster.</summary>
[Collection(nameof(RunChaosTests))]
public sealed class RunGapTests
{
    /// <summary>Samples vary by a factor of two, so the few that one cluster yields have no stable median.</summary>
    private const int Clusters = 3;
    private const int SamplesPerCluster = 3;

    private readonly List<TimeSpan> _starts = [];
    private readonly List<TimeSpan> _gaps = [];
    private readonly List<TimeSpan> _failovers = [];

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [IdleFact]
    public async Task After_a_crash_of_the_program_the_gap_is_at_most_its_start_time_plus_two_normal_failovers()
    {
        Requires.Linux("flock and timeout");
        for (var round = 0; round < Clusters; round++)
        {
            await using var cluster = new RunCluster();
            await MeasureStartsAsync(cluster);
            await MeasureCrashesAsync(cluster);
        }

        var figures = $"Gaps: {Show(_gaps)}. Start times: {Show(_starts)}. Normal failovers: {Show(_failovers)}.";
        TestContext.Current.SendDiagnosticMessage(figures);
        Assert.True(Median(_failovers) < TimeSpan.FromSeconds(1), $"The crashes were not detected. {figures}");
        Assert.True(Median(_gaps) <= Median(_starts) + (2 * Median(_failovers)), figures);
    }

    private static TimeSpan Median(List<TimeSpan> times) => times.Order().ElementAt(times.Count / 2);

    private static string Show(List<TimeSpan> times) => $"{string.Join(", ", times.Select(time => (int)time.TotalMilliseconds))} ms";

    private async Task MeasureStartsAsync(RunCluster cluster)
    {
        for (var sample = 0; sample < SamplesPerCluster; sample++)
        {
            var began = Stopwatch.GetTimestamp();
            var program = cluster.StartProgram();
            _starts.Add(Stopwatch.GetElapsedTime(began, (await cluster.NextRunAsync()).Timestamp));
            program.Kill(entireProcessTree: true);
            await cluster.WaitUntilIdleAsync();
        }
    }

    private async Task MeasureCrashesAsync(RunCluster cluster)
    {
        // Every sample is the first crash for its leader and the first promotion for its successor, as in production.
        string[] members = ["alpha", "bravo", "charlie", "delta"];
        var run = await cluster.StartAsync(members, "--Failover:WarmUp=true", "--Failover:Quarantine:AfterServiceFailure=01:00:00");
        var promoted = Channel.CreateUnbounded<(int Index, long Timestamp)>();
        Process[] applications =
        [
            .. Enumerable.Range(0, members.Length).Select(index => cluster.StartDotNet(
                "Failover.HostChild.dll",
                [$"--Failover:Join={cluster.Proxy.Address}", "--Failover:LeaseDuration=00:00:10"],
                line => OnLog(index, line))),
        ];
        var leader = await promoted.Reader.ReadAsync(Cancelled);
        await cluster.WaitUntilQuietAsync();
        for (var sample = 0; sample < SamplesPerCluster; sample++)
        {
            var killed = Stopwatch.GetTimestamp();
            Signals.Send(run.Child, Signals.Kill);
            var next = await cluster.NextRunAsync();
            Assert.True(next.Term > run.Term, $"Term {next.Term} followed term {run.Term}.");
            cluster.AssertNoOverlap();
            run = next;
            _gaps.Add(Stopwatch.GetElapsedTime(killed, run.Timestamp));
            await cluster.WaitUntilQuietAsync();

            killed = Stopwatch.GetTimestamp();
            applications[leader.Index].Kill();
            leader = await promoted.Reader.ReadAsync(Cancelled);
            _failovers.Add(Stopwatch.GetElapsedTime(killed, leader.Timestamp));
            await cluster.WaitUntilQuietAsync();
        }

        void OnLog(int index, string line)
        {
            if (line.Contains("[1000]", StringComparison.Ordinal))
            {
                promoted.Writer.TryWrite((index, Stopwatch.GetTimestamp()));
            }
        }
    }
}
