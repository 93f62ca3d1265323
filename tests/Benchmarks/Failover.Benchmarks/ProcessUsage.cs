using System.Diagnostics;

namespace Failover.Benchmarks;

/// <summary>The totals of some processes. Unlike <c>Threads</c>, <c>CpuTime</c> includes threads that have exited.</summary>
internal sealed record ProcessUsage(TimeSpan CpuTime, long ResidentBytes, ThreadUsage[] Threads)
{
    public long WakeUps => Threads.Sum(thread => thread.WakeUps);

    public static ProcessUsage Of(IReadOnlyList<int> processes)
    {
        var cpuTime = TimeSpan.Zero;
        var residentBytes = 0L;
        foreach (var id in processes)
        {
            using var process = Process.GetProcessById(id);
            cpuTime += process.TotalProcessorTime;
            residentBytes += process.WorkingSet64;
        }

        return new ProcessUsage(cpuTime, residentBytes, [.. processes.SelectMany(ThreadUsage.Of)]);
    }

    /// <summary>Measures several systems, each given by its process ids, over the same period.</summary>
    public static async Task<ProcessUsage[]> MeasureAsync(IReadOnlyList<int[]> systems, TimeSpan duration)
    {
        ProcessUsage[] before = [.. systems.Select(Of)];
        await Task.Delay(duration, TimeProvider.System);
        return [.. systems.Zip(before, (processes, earlier) => Of(processes).Since(earlier))];
    }

    private ProcessUsage Since(ProcessUsage earlier) =>
        this with { CpuTime = CpuTime - earlier.CpuTime, Threads = [.. Threads.Select(thread => thread.Since(earlier.Threads))] };
}
