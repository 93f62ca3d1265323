namespace Failover.Audit;

/// <summary>Verifies the hash chain of audit records from any source. Thread-safe.</summary>
public static class AuditChain
{
    /// <summary>Returns the number of the first record that breaks the chain, or null if the chain is intact.</summary>
    /// <param name="records">The records, in order. The first record is trusted without verification unless it is number 1.</param>
    public static long? FirstBroken(IReadOnlyList<AuditRecord> records)
    {
        ArgumentNullException.ThrowIfNull(records);
        if (records is [{ Number: 1 } first, ..] && first.Hash != AuditHash.Of("", first))
        {
            return first.Number;
        }

        for (var i = 1; i < records.Count; i++)
        {
            var (before, record) = (records[i - 1], records[i]);
            if (record.Number != before.Number + 1 || record.Hash != AuditHash.Of(before.Hash, record))
            {
                return record.Number;
            }
        }

        return null;
    }
}
