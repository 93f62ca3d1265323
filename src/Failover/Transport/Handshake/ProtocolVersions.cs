namespace Failover.Transport;

/// <summary>The range of protocol versions that a process supports, which makes rolling upgrades possible.</summary>
internal readonly record struct ProtocolVersions(byte Lowest, byte Highest)
{
    /// <summary>
    /// The versions that this build supports. Release 0.1.0 and its successor used version 1, and cannot form a cluster with this build
    /// (docs/operations/upgrading.md).
    /// </summary>
    public static readonly ProtocolVersions Current = new(2, 3);

    /// <summary>
    /// The versions to offer once the cluster uses data format 3. Version 3 has the messages of version 2; it only excludes the releases
    /// that could not apply the log.
    /// </summary>
    public static readonly ProtocolVersions WithFormat3 = new(3, 3);

    public bool Overlaps(ProtocolVersions other) => Lowest <= other.Highest && other.Lowest <= Highest;

    public override string ToString() => Lowest == Highest ? $"version {Lowest}" : $"versions {Lowest} to {Highest}";
}
