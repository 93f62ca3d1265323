using System.Globalization;

namespace Failover.Chaos;

/// <summary>The settings of a chaos run, read from environment variables.</summary>
internal static class ChaosSettings
{
    private const double DefaultMinutes = 1;
    private const int DefaultSeed = 1;

    /// <summary><c>FAILOVER_CHAOS_MINUTES</c>: how long the tests inject faults, over all groups. Default: 1.</summary>
    public static TimeSpan Length => TimeSpan.FromMinutes(
        Read("FAILOVER_CHAOS_MINUTES") is { } text ? double.Parse(text, CultureInfo.InvariantCulture) : DefaultMinutes);

    /// <summary>Whether the run is too short to start a cluster for each group.</summary>
    public static bool IsShort => Length < TimeSpan.FromMinutes(2);

    /// <summary><c>FAILOVER_CHAOS_SEED</c>. Default: 1.</summary>
    public static int Seed => Read("FAILOVER_CHAOS_SEED") is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : DefaultSeed;

    /// <summary>
    /// <c>FAILOVER_CHAOS_PACE</c>: the factor by which member timings and fault durations are stretched, for machines so busy that a
    /// member may not be scheduled for tens of milliseconds. Default: 1.
    /// </summary>
    public static double Pace => Read("FAILOVER_CHAOS_PACE") is { } text ? double.Parse(text, CultureInfo.InvariantCulture) : 1;

    private static string? Read(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}
