using System.Globalization;

namespace Failover.Chaos.Rounds;

/// <summary>
/// Scales timeouts by the machine's load per core, with some headroom, because liveness is guaranteed only to members that get CPU
/// time. Safety checks are never relaxed.
/// </summary>
internal static class LoadAdjustedTimeout
{
    private const double WorkPerProcessor = 4;
    private const double MaxFactor = 6;

    public static TimeSpan Of(TimeSpan bound) => bound * Math.Clamp(Load() / (WorkPerProcessor * Environment.ProcessorCount), 1, MaxFactor);

    /// <summary>Returns the one-minute load average, or 0 if it is unavailable.</summary>
    public static double Load() => File.Exists("/proc/loadavg")
        ? double.Parse(File.ReadAllText("/proc/loadavg").Split(' ')[0], CultureInfo.InvariantCulture)
        : 0;
}
