using System.Globalization;

namespace Failover.Chaos.Faults;

/// <summary>The CPU time of all cores since boot, in ticks. <c>Busy</c> includes steal time.</summary>
internal readonly record struct CpuTime(long Busy, long All)
{
    private const string Source = "/proc/stat";
    private const int IdleField = 3;
    private const int WaitsForDiskField = 4;

    /// <summary>user, nice, system, idle, iowait, irq, softirq and steal. Guest time is included in user.</summary>
    private const int Fields = 8;

    /// <summary>Returns why CPU time cannot be measured here, or null if it can.</summary>
    public static string? SkipReason() =>
        File.Exists(Source) ? null : $"CPU utilization cannot be measured, because {Source} does not exist.";

    public static CpuTime Now()
    {
        long[] ticks =
        [
            .. File.ReadLines(Source).First().Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Skip(1).Take(Fields).Select(field => long.Parse(field, CultureInfo.InvariantCulture)),
        ];
        return new CpuTime(ticks.Sum() - ticks[IdleField] - ticks[WaitsForDiskField], ticks.Sum());
    }

    /// <summary>Returns the CPU utilization since an earlier sample, from 0 to 1.</summary>
    public double ShareSince(CpuTime since) => All == since.All ? 0 : (double)(Busy - since.Busy) / (All - since.All);
}
