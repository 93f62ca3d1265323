using Failover.Audit;

namespace Failover.Cli.Commands;

/// <summary>Consecutive audit records of one history. It retains the latest hashes, so that a repeated record can be compared.</summary>
internal sealed class AuditSequence
{
    /// <summary>More than a member can repeat: the records that the cluster retains, and those that it buffers for a sink.</summary>
    private const int MaxHashes = 125_000;

    private readonly Dictionary<long, string> _hashes = [];

    public AuditSequence(AuditRecord first, long line)
    {
        First = first;
        Newest = first;
        Append(first, line);
    }

    public AuditRecord First { get; }

    public AuditRecord Newest { get; private set; }

    /// <summary>The line and the number of the latest record that <see cref="BeginsHistory"/>, or null.</summary>
    public (long Line, long Number)? Beginning { get; private set; }

    /// <summary>Whether the record is the first of a cluster, or the first after a recovery.</summary>
    public static bool BeginsHistory(AuditRecord record) => record.Number == 1 || record.Verb == AuditVerbs.Recovered;

    /// <summary>Returns the hash of the record with that number, or null if it is unknown.</summary>
    public string? FindHash(long number) => _hashes.GetValueOrDefault(number);

    /// <summary>Whether the record's fields produce its hash. A record whose predecessor is unknown cannot be verified.</summary>
    public bool Verifies(AuditRecord record)
    {
        var predecessor = record.Number == 1 ? "" : FindHash(record.Number - 1);
        return predecessor is not null && record.Hash == AuditHash.Of(predecessor, record);
    }

    /// <summary>Adds the successor of <see cref="Newest"/>.</summary>
    public void Append(AuditRecord record, long line)
    {
        Newest = record;
        _hashes[record.Number] = record.Hash;
        _hashes.Remove(record.Number - MaxHashes);
        if (BeginsHistory(record))
        {
            Beginning = (line, record.Number);
        }
    }
}
