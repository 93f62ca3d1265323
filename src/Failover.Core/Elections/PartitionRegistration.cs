namespace Failover.Elections;

/// <summary>A member's registration for all partitions of a set. The settings name the set, and apply to each of its elections.</summary>
internal sealed record PartitionRegistration(Registration Settings, int Count)
{
    /// <summary>Describes the set. The name and the count must be valid.</summary>
    public PartitionSet ToSet() => new(Settings.Election, Count);

    /// <summary>Returns a registration for each partition.</summary>
    public IEnumerable<Registration> Expand() => ToSet().Partitions.Select(partition => Settings with { Election = partition.Election });
}
