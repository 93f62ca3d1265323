using System.Diagnostics;
using System.Globalization;

namespace Failover.Benchmarks;

/// <summary>Measures the CPU time and memory of idle members, for this build and others side by side.</summary>
internal static class IdleSuite
{
    public static async Task RunAsync(TimeSpan duration, IReadOnlyList<MemberBuild> others)
    {
        MemberBuild[] builds = [MemberBuild.Own with { Name = "This build" }, .. others];
        await using var group = new ClusterGroup(builds);
        await group.StartAsync();

        // The JIT optimizes the code of heartbeats and renewals only after they have run for a while.
        await Task.Delay(duration, TimeProvider.System);
        var (before, began) = (group.Clusters.Select(cluster => Quiescence.CpuTimeOf(cluster.Members)).ToArray(), Stopwatch.GetTimestamp());
        await Task.Delay(duration, TimeProvider.System);
        var elapsed = Stopwatch.GetElapsedTime(began);
        var shares = group.Clusters
            .Select((cluster, i) => (Quiescence.CpuTimeOf(cluster.Members) - before[i]) / elapsed / cluster.Members.Count())
            .ToArray();

        Console.WriteLine($"| Build | CPU per member (% of a core) | Relative to {builds[^1].Name} | Resident memory per member (MB) |");
        Console.WriteLine("| --- | --- | --- | --- |");
        foreach (var (build, cluster, share) in builds.Zip(group.Clusters, shares))
        {
            var memory = cluster.Members.Average(member => member.ResidentBytes) / 1e6;
            Console.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"| {build.Name} | {share * 100:F2} | {share / shares[^1]:F2} | {memory:F0} |"));
        }
    }
}
