using System.Globalization;
using Failover.Benchmarks.Servers;

namespace Failover.Benchmarks;

/// <summary>Measures the CPU time, wake-ups and memory of idle members, for this build, other builds and etcd side by side.</summary>
internal static class IdleSuite
{
    private const int ClusterSize = 3;

    public static async Task RunAsync(TimeSpan duration, IReadOnlyList<MemberBuild> others)
    {
        var directory = Directory.CreateTempSubdirectory("failover-idle-").FullName;
        try
        {
            MemberBuild[] builds = [MemberBuild.Own with { Name = "This build" }, .. others];
            await using var etcd = await EtcdServer.TryStartAsync(directory, ClusterSize);
            await using var group = new ClusterGroup(builds);
            await group.StartAsync();
            List<(string Name, int[] Processes)> systems =
                [.. builds.Zip(group.Clusters, (build, cluster) => (build.Name, cluster.Members.Select(member => member.Id).ToArray()))];
            if (etcd is not null)
            {
                systems.Add(("etcd", [.. etcd.ProcessIds]));
            }

            // The JIT optimizes the code of heartbeats and renewals only after they have run for a while.
            await Task.Delay(duration, TimeProvider.System);
            var usages = await ProcessUsage.MeasureAsync(systems.ConvertAll(system => system.Processes), duration);
            Print([.. systems.Select(system => system.Name)], usages, duration * ClusterSize);
        }
        finally
        {
            Directory.Delete(directory, recursive: true);
        }
    }

    private static void Print(string[] systems, ProcessUsage[] usages, TimeSpan memberTime)
    {
        var reference = usages[^1];
        Console.WriteLine($"| System | CPU per member (% of a core) | Relative to {systems[^1]} | Resident memory per member (MB) |");
        Console.WriteLine("| --- | --- | --- | --- |");
        foreach (var (system, (cpuTime, residentBytes, _)) in systems.Zip(usages))
        {
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| {system} | {cpuTime / memberTime * 100:F2} | {cpuTime / reference.CpuTime:F2} | " +
                $"{residentBytes / 1e6 / ClusterSize:F0} |"));
        }

        PrintThreads(systems, usages, memberTime);
    }

    /// <summary>Prints the threads that woke up, grouped by name.</summary>
    public static void PrintThreads(string[] systems, ProcessUsage[] usages, TimeSpan memberTime)
    {
        Console.WriteLine();
        Console.WriteLine("| System | Threads | Wake-ups per member and second | CPU per member (% of a core) |");
        Console.WriteLine("| --- | --- | --- | --- |");
        foreach (var (system, usage) in systems.Zip(usages))
        {
            var rows = usage.Threads
                .GroupBy(thread => thread.Name)
                .Select(named => (
                    Name: named.Key,
                    WakeUps: named.Sum(thread => thread.WakeUps) / memberTime.TotalSeconds,
                    Share: named.Sum(thread => thread.CpuTime / memberTime)))
                .Where(row => row.WakeUps > 0)
                .OrderByDescending(row => row.WakeUps);
            foreach (var (name, wakeUps, share) in rows)
            {
                Console.WriteLine(
                    string.Create(CultureInfo.InvariantCulture, $"| {system} | {name} | {wakeUps:F1} | {share * 100:F2} |"));
            }
        }
    }
}
