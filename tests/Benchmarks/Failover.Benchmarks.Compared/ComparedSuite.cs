using System.Globalization;
using System.Runtime.Versioning;
using Failover.Benchmarks.Compared.Servers;
using Failover.Benchmarks.Servers;
using Failover.Testing;

namespace Failover.Benchmarks.Compared;

/// <summary>Injects the same faults into each system, and prints one table.</summary>
[UnsupportedOSPlatform("windows")]
internal static class ComparedSuite
{
    /// <summary>The number of faults of each kind for a slow system.</summary>
    private const int SlowRuns = 2;

    /// <summary>Separates one cluster's recovery from the next cluster's fault.</summary>
    private static readonly TimeSpan Gap = TimeSpan.FromSeconds(0.5);

    /// <summary>How long to wait for a new leader.</summary>
    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromSeconds(60);

    private static readonly (string What, ProcessSignal Signal)[] Faults =
    [
        ("Crash (SIGKILL)", ProcessSignal.Kill),
        ("Shutdown (SIGTERM)", ProcessSignal.Terminate),
        ("Hang (SIGSTOP)", ProcessSignal.Stop),
    ];

    /// <summary>Measures the systems in interleaved runs, and prints the table.</summary>
    /// <param name="runs">The number of faults of each kind.</param>
    /// <param name="wanted">The systems to measure in addition to Failover, by key or as <c>NAME=PROGRAM</c>; empty for all.</param>
    /// <param name="isQuick">Whether to omit the hang, and the short leases.</param>
    public static async Task RunAsync(int runs, IReadOnlyList<string> wanted, bool isQuick = false)
    {
        var directory = Directory.CreateTempSubdirectory("failover-compared-").FullName;
        try
        {
            await MeasureAsync(directory, runs, wanted, isQuick);
        }
        finally
        {
            // The servers write there until they exit.
            Directory.Delete(directory, recursive: true);
        }
    }

    private static async Task MeasureAsync(string directory, int runs, IReadOnlyList<string> wanted, bool isQuick)
    {
        var faults = isQuick ? Array.FindAll(Faults, fault => fault.Signal != ProcessSignal.Stop) : Faults;
        var signals = Array.ConvertAll(faults, fault => fault.Signal);
        Contender[] ownContenders = isQuick ? [Contender.Failover] : [Contender.Failover, Contender.ShortLease];
        await using var etcd = await EtcdServer.TryStartAsync(Path.Combine(directory, "etcd"));
        await using var tunedEtcd = isQuick || etcd is null
            ? null
            : await EtcdServer.TryStartAsync(Path.Combine(directory, "tuned-etcd"), size: 1, Contender.TunedEtcdFlags);
        await using var postgres = await PostgresServer.TryStartAsync(Path.Combine(directory, "postgres"));
        List<Contender> contenders = [.. ownContenders, Contender.DotNext];
        if (etcd is not null)
        {
            contenders.Add(Contender.Etcd(etcd.Address));
        }

        if (tunedEtcd is not null)
        {
            contenders.Add(Contender.TunedEtcd(tunedEtcd.Address));
        }

        if (postgres is not null)
        {
            contenders.Add(Contender.Postgres(postgres.ConnectionString));
            contenders.Add(Contender.WatchedPostgres(postgres.ConnectionString));
        }

        contenders.RemoveAll(contender => wanted.Count > 0 && !wanted.Append(Contender.OfFailover).Contains(contender.Arguments[0]));
        contenders.AddRange(wanted.Where(name => name.Contains('=', StringComparison.Ordinal)).Select(MemberBuild.Parse).Select(Contender.Release));
        Console.WriteLine("Median time without a leader in milliseconds, with the 95th percentile in parentheses:\n");
        PrintHeader(["System", .. faults.Select(fault => fault.What), "Configuration"]);
        Dictionary<Contender, Samples[]> results = [];

        // Slow systems run separately, because their idle processes would disturb the measurements of the others.
        var isSlow = contenders.ToLookup(contender => contender.IsSlow);
        foreach (var group in isSlow[true].Select(contender => new[] { contender }).Prepend([.. isSlow[false]]))
        {
            var groupRuns = group[0].IsSlow ? Math.Min(runs, SlowRuns) : runs;
            foreach (var (contender, samples) in group.Zip(await MeasureInterleavedAsync(group, signals, groupRuns)))
            {
                results[contender] = samples;
                PrintRow([contender.Name, .. samples.Select(ToCell), contender.Settings]);
            }
        }

        var otherBuilds = wanted.Where(name => name.Contains('=', StringComparison.Ordinal)).Select(name => MemberBuild.Parse(name).Name);
        foreach (var (reference, referenceTimes) in results)
        {
            if (reference.Arguments[0] != Contender.OfEtcd && !otherBuilds.Contains(reference.Name))
            {
                continue;
            }

            Console.WriteLine();
            PrintHeader([$"Median relative to {reference.Name}", .. faults.Select(fault => fault.What)]);
            foreach (var contender in ownContenders)
            {
                var ratios = results[contender].Zip(referenceTimes, (own, other) => own.Median / other.Median);
                PrintRow([contender.Name, .. ratios.Select(ratio => ratio.ToString("F2", CultureInfo.InvariantCulture))]);
            }
        }
    }

    /// <summary>Injects a fault into each system before the next fault, so that a slow minute of the machine affects all.</summary>
    /// <returns>For each contender, the times of each kind of fault.</returns>
    private static async Task<List<Samples[]>> MeasureInterleavedAsync(Contender[] contenders, ProcessSignal[] signals, int runs)
    {
        var settle = contenders.Max(contender => contender.Settle);
        List<ComparedCluster> clusters = [];
        var members = clusters.SelectMany(cluster => cluster.Members);
        try
        {
            foreach (var contender in contenders)
            {
                clusters.Add(new ComparedCluster(contender.Build, MaxWaitTime));
                await clusters[^1].StartAsync();
            }

            // Tiered compilation is still running.
            await Quiescence.WaitAsync(members, settle + TimeSpan.FromSeconds(10));
            foreach (var signal in signals)
            {
                for (var run = 0; run < runs; run++)
                {
                    ComparedCluster[] due = [.. clusters.Where(cluster => !cluster.TimesOf(signal).Contains(double.PositiveInfinity))];
                    for (var turn = 0; turn < due.Length; turn++)
                    {
                        // The order rotates, because the first fault finds an idle machine and the others follow a recovery.
                        await due[(run + turn) % due.Length].SignalLeaderAsync(signal);
                        await Task.Delay(Gap, TimeProvider.System);
                    }

                    await Task.WhenAll(due.Select(cluster => cluster.RestartAsync()));
                    await Quiescence.WaitAsync(members, settle);
                }
            }

            return [.. clusters.Select(cluster => Array.ConvertAll(signals, signal => new Samples("", cluster.TimesOf(signal))))];
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    private static string ToCell(Samples times) => double.IsInfinity(times.Median)
        ? string.Create(CultureInfo.InvariantCulture, $"none within {MaxWaitTime.TotalSeconds:F0} s")
        : string.Create(CultureInfo.InvariantCulture, $"{times.Median:F0} ({times.Percentile(95):F0})");

    private static void PrintHeader(string[] columns)
    {
        PrintRow(columns);
        PrintRow([.. columns.Select(_ => "---")]);
    }

    private static void PrintRow(string[] cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");
}
