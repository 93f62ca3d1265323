using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Failover.Shared;

namespace Failover;

/// <summary>A fixed number of partitions that divide all keys among them. Each partition has its own election. Immutable.</summary>
public sealed record PartitionSet
{
    /// <summary>The maximum number of partitions in a set.</summary>
    public const int MaxCount = 1_024;

    /// <summary>Leaves room for the suffix of the last partition, <c>.1023</c>.</summary>
    private const int MaxNameLength = NameSyntax.MaxLength - 5;

    /// <summary>Describes a partition set. This does not create it in a cluster.</summary>
    /// <param name="name">The set's name: 1 to 95 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>.</param>
    /// <param name="count">The number of partitions, from 1 to <see cref="MaxCount"/>.</param>
    /// <exception cref="ArgumentException">The name or the count is invalid.</exception>
    public PartitionSet(string name, int count)
    {
        ArgumentNullException.ThrowIfNull(name);
        (Name, Count) = FindProblem(name, count) is { } problem ? throw new ArgumentException(problem) : (name, count);
    }

    /// <summary>The name of the set.</summary>
    public string Name { get; }

    /// <summary>The number of partitions.</summary>
    public int Count { get; }

    /// <summary>The partitions, ordered by index.</summary>
    [JsonIgnore]
    public IEnumerable<PartitionInfo> Partitions => Enumerable.Range(0, Count).Select(index => this[index]);

    /// <summary>Returns the partition with the specified index.</summary>
    /// <param name="index">From 0 to <see cref="Count"/> - 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The set has no such partition.</exception>
    public PartitionInfo this[int index] => index >= 0 && index < Count
        ? new PartitionInfo(Name, index, Count)
        : throw new ArgumentOutOfRangeException(nameof(index), index, $"The partitions of '{Name}' are numbered from 0 to {Count - 1}.");

    /// <summary>Returns the partition to which a key belongs.</summary>
    /// <param name="key">The key, which is case-sensitive.</param>
    /// <remarks>
    /// The index is the first 8 bytes of the SHA-256 hash of the key's UTF-8 encoding, read as an unsigned big-endian integer, modulo
    /// <see cref="Count"/>. It is the same in every process and every release.
    /// </remarks>
    public PartitionInfo GetPartition(string key) => this[IndexOf(key, Count)];

    internal static int IndexOf(string key, int count)
    {
        ArgumentNullException.ThrowIfNull(key);
        return (int)(BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(key))) % (ulong)count);
    }

    /// <summary>Returns why a set cannot have this name and count, or null.</summary>
    internal static string? FindProblem(string name, int count)
    {
        if (name.Length > MaxNameLength || !NameSyntax.IsValid(name))
        {
            return $"'{name}' is not a valid name for a partition set. Use 1 to {MaxNameLength} letters, digits, '-', '_' or '.'.";
        }

        if (count is < 1 or > MaxCount)
        {
            return $"The partition set '{name}' cannot have {count} partitions. Use 1 to {MaxCount}; a few per member are usually enough.";
        }

        return null;
    }

    /// <summary>Returns the partition of one of the sets that has the specified election, or null.</summary>
    internal static PartitionInfo? Find(IReadOnlyDictionary<string, PartitionSet> sets, string election)
    {
        if (sets.Count == 0)
        {
            return null;
        }

        var dot = election.LastIndexOf('.');
        if (dot <= 0 || !sets.TryGetValue(election[..dot], out var set))
        {
            return null;
        }

        var digits = election.AsSpan(dot + 1);
        var hasLeadingZero = digits is ['0', _, ..];
        if (hasLeadingZero || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            return null;
        }

        return index < set.Count ? set[index] : null;
    }
}
