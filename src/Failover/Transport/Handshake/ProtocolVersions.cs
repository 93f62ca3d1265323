namespace Failover.Transport;

/// <summary>The protocol versions that a process speaks, so that an upgrade can go member by member.</summary>
internal readonly record struct ProtocolVersions(byte Lowest, byte Highest)
{
    /// <summary>
    /// What this build speaks. Version 1 was that of 0.1.0 and the release after it, with which this one cannot form a cluster
    /// (docs/operations/upgrading.md).
    /// </summary>
    public static readonly ProtocolVersions Current = new(2, 2);

    public bool Overlaps(ProtocolVersions other) => Lowest <= other.Highest && other.Lowest <= Highest;

    public override string ToString() => Lowest == Highest ? $"version {Lowest}" : $"versions {Lowest} to {Highest}";
}
