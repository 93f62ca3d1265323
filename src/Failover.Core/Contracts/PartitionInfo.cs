namespace Failover;

/// <summary>One partition of a <see cref="PartitionSet"/>. A partitioned leader service gets it in its constructor. Immutable.</summary>
/// <param name="Set">The name of the partition set.</param>
/// <param name="Index">The zero-based index of the partition.</param>
/// <param name="Count">The number of partitions in the set.</param>
public sealed record PartitionInfo(string Set, int Index, int Count)
{
    /// <summary>The name of the election that decides who owns this partition, for example <c>orders.3</c>.</summary>
    public string Election => $"{Set}.{Index}";

    /// <summary>Whether a key belongs to this partition; see <see cref="PartitionSet.GetPartition"/>.</summary>
    /// <param name="key">The key, which is case-sensitive.</param>
    public bool Contains(string key) => PartitionSet.IndexOf(key, Count) == Index;

    /// <summary>Returns <see cref="Election"/>.</summary>
    public override string ToString() => Election;
}
