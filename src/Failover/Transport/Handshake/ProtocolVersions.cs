using Failover.Elections;

namespace Failover.Transport;

/// <summary>The range of protocol versions that a process supports, which makes rolling upgrades possible.</summary>
internal readonly record struct ProtocolVersions(byte Lowest, byte Highest)
{
    /// <summary>
    /// The versions that this build supports. Release 0.1.0 and its successor used version 1, and cannot form a cluster with this build
    /// (docs/operations/upgrading.md).
    /// </summary>
    public static readonly ProtocolVersions Current = new(2, 4);

    /// <summary>
    /// Returns the versions to offer once the cluster uses a data format. Versions 3 and 4 have the messages of version 2; they only
    /// exclude the releases that could not apply the log of the format with that number.
    /// </summary>
    public static ProtocolVersions For(int format) => Current with { Lowest = (byte)Math.Max(format, DataFormat.WithVoterSet) };

    public bool Overlaps(ProtocolVersions other) => Lowest <= other.Highest && other.Lowest <= Highest;

    public override string ToString() => Lowest == Highest ? $"version {Lowest}" : $"versions {Lowest} to {Highest}";
}
