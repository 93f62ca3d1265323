using System.Globalization;
using System.Runtime.Versioning;
using Failover.Benchmarks.Compared.Servers;
using Failover.Testing;

namespace Failover.Benchmarks.Compared;

/// <summary>The same faults on each contender, and one table.</summary>
[UnsupportedOSPlatform("windows")]
internal static class ComparedSuite
{
    /// <summary>How many faults of each kind a slow contender meets.</summary>
    private const int SlowRuns = 2;

    /// <summary>After that the members of one cluster have done what a fault gave them to do.</summary>
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.5);

    /// <summary>Whoever has no leader after that has none in any useful time.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly (string What, ProcessSignal Signal)[] Faults =
    [
        ("Crash (SIGKILL)", ProcessSignal.Kill),
        ("Shutdown (SIGTERM)", ProcessSignal.Terminate),
        ("Hang (SIGSTOP)", ProcessSignal.Stop),
    ];

    /// <summary>Measures contenders in turns, and prints the table.</summary>
    /// <param name="runs">How many faults of each kind.</param>
    /// <param name="wanted">Which of them beside Failover, by what their members are started with, or <c>NAME=PROGRAM</c>; none for all.</param>
    public static async Task RunAsync(int runs, IReadOnlyList<string> wanted)
    {
        var directory = Directory.CreateTempSubdirectory("failover-compared-").FullName;
        try
        {
            await MeasureAsync(directory, runs, wanted);
        }
        finally
        {
            // Not before the servers have ended: they write there.
            Directory.Delete(directory, recursive: true);
        }
    }

    private static async Task MeasureAsync(string directory, int runs, IReadOnlyList<string> wanted)
    {
        await using var etcd = await EtcdServer.TryStartAsync(Path.Combine(directory, "etcd"));
        await using var postgres = await PostgresServer.TryStartAsync(Path.Combine(directory, "postgres"));
        List<Contender> contenders = [Contender.Failover, Contender.ShortLease, Contender.DotNext];
        if (etcd is not null)
        {
            contenders.Add(Contender.Etcd(etcd.Address));
        }

        if (postgres is not null)
        {
            contenders.Add(Contender.Postgres(postgres.ConnectionString));
            contenders.Add(Contender.WatchedPostgres(postgres.ConnectionString));
        }

        contenders.Add(Contender.Akka);
        contenders.RemoveAll(contender => wanted.Count > 0 && !wanted.Append(Contender.OfFailover).Contains(contender.Arguments[0]));
        contenders.AddRange(wanted.Where(name => name.Contains('=', StringComparison.Ordinal)).Select(Form.Parse).Select(Contender.Release));
        Console.WriteLine("Median time without a leader in milliseconds, with the 95th percentile in parentheses:\n");
        PrintHeader(["System", .. Faults.Select(fault => fault.What), "Configuration"]);
        Dictionary<Contender, Figures[]> results = [];

        // Those whose faults take a minute come alone: their idle processes would disturb the milliseconds of the others.
        var isSlow = contenders.ToLookup(contender => contender.IsSlow);
        foreach (var group in isSlow[true].Select(contender => new[] { contender }).Prepend([.. isSlow[false]]))
        {
            foreach (var (contender, figures) in group.Zip(await MeasureInTurnsAsync(group, group[0].IsSlow ? Math.Min(runs, SlowRuns) : runs)))
            {
                results[contender] = figures;
                PrintRow([contender.Name, .. figures.Select(ToCell), contender.Settings]);
            }
        }

        if (results.FirstOrDefault(result => result.Key.Arguments[0] == Contender.OfEtcd).Value is { } reference)
        {
            Console.WriteLine();
            PrintHeader(["Median relative to etcd's", .. Faults.Select(fault => fault.What)]);
            foreach (var contender in new[] { Contender.Failover, Contender.ShortLease })
            {
                var ratios = results[contender].Zip(reference, (own, etcds) => own.Median / etcds.Median);
                PrintRow([contender.Name, .. ratios.Select(ratio => ratio.ToString("F2", CultureInfo.InvariantCulture))]);
            }
        }
    }

    /// <summary>Each contender meets a fault before any meets the next: so a slow minute of the machine is slow for all.</summary>
    /// <returns>For each contender, the times of each kind of fault.</returns>
    private static async Task<List<Figures[]>> MeasureInTurnsAsync(Contender[] contenders, int runs)
    {
        var settle = contenders.Max(contender => contender.Settle);
        List<ComparedCluster> clusters = [];
        var members = clusters.SelectMany(cluster => cluster.Members);
        try
        {
            foreach (var contender in contenders)
            {
                clusters.Add(new ComparedCluster(contender.Form, Patience));
                await clusters[^1].StartAsync();
            }

            // They still compile what they run often.
            await Calm.WaitAsync(members, settle + TimeSpan.FromSeconds(10));
            foreach (var (_, signal) in Faults)
            {
                for (var run = 0; run < runs; run++)
                {
                    ComparedCluster[] due = [.. clusters.Where(cluster => !cluster.TimesOf(signal).Contains(double.PositiveInfinity))];
                    foreach (var cluster in due)
                    {
                        await cluster.HarmLeaderAsync(signal);
                        await Task.Delay(Moment, TimeProvider.System);
                    }

                    await Task.WhenAll(due.Select(cluster => cluster.RestartAsync()));
                    await Calm.WaitAsync(members, settle);
                }
            }

            return [.. clusters.Select(cluster => Array.ConvertAll(Faults, fault => new Figures("", cluster.TimesOf(fault.Signal))))];
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    private static string ToCell(Figures times) => double.IsInfinity(times.Median)
        ? string.Create(CultureInfo.InvariantCulture, $"none within {Patience.TotalSeconds:F0} s")
        : string.Create(CultureInfo.InvariantCulture, $"{times.Median:F0} ({times.Percentile(95):F0})");

    private static void PrintHeader(string[] columns)
    {
        PrintRow(columns);
        PrintRow([.. columns.Select(_ => "---")]);
    }

    private static void PrintRow(string[] cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");
}
