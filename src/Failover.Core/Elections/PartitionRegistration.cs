namespace Failover.Elections;

/// <summary>A member's registration for all partitions of a set.</summary>
/// <param name="Settings">The name of the set, and the settings of each of its elections.</param>
/// <param name="Count">The number of partitions in the member's settings.</param>
internal sealed record PartitionRegistration(Registration Settings, int Count)
{
    /// <summary>Describes the set. The name and the count must be valid.</summary>
    public PartitionSet ToSet() => new(Settings.Election, Count);

    /// <summary>Returns a registration for each partition.</summary>
    public IEnumerable<Registration> Expand() => ToSet().Partitions.Select(partition => Settings with { Election = partition.Election });
}
