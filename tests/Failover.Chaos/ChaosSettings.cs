using Failover.Chaos.CommandLine;

namespace Failover.Chaos;

/// <summary>The settings of a chaos run, read from environment variables.</summary>
internal static class ChaosSettings
{
    private const double DefaultMinutes = 1;
    private const int DefaultSeed = 1;

    /// <summary><c>FAILOVER_CHAOS_MINUTES</c>: how long the tests inject faults, over all groups. Default: 1.</summary>
    public static TimeSpan Length => TimeSpan.FromMinutes(Read("FAILOVER_CHAOS_MINUTES", OptionValue.Number, DefaultMinutes));

    /// <summary>Whether the run is too short to start a cluster for each group.</summary>
    public static bool IsShort => Length < TimeSpan.FromMinutes(2);

    /// <summary><c>FAILOVER_CHAOS_SEED</c>. Default: 1.</summary>
    public static int Seed => Read("FAILOVER_CHAOS_SEED", OptionValue.Integer, DefaultSeed);

    /// <summary>
    /// <c>FAILOVER_CHAOS_PACE</c>: the factor by which member timings and fault durations are stretched, for machines so busy that a
    /// member may not be scheduled for tens of milliseconds. Default: 1.
    /// </summary>
    public static double Pace => Read("FAILOVER_CHAOS_PACE", OptionValue.Number, 1.0);

    private static T Read<T>(string name, Func<string, string, T> parse, T fallback) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? parse(name, text) : fallback;
}
