using Failover.Audit;

namespace Failover.Administration;

/// <summary>
/// Buffers the records that one sink has not received yet. The replicated state retains too few, because one crash can vacate thousands of
/// elections at once. Thread-safe.
/// </summary>
internal sealed class AuditBacklog
{
    /// <summary>
    /// Enough for a vacancy and a promotion in every election of the largest cluster. On overflow, the oldest records are dropped.
    /// </summary>
    public const int Length = 120_000;

    private readonly Lock _gate = new();
    private readonly Queue<AuditRecord> _records = [];

    public void Add(IReadOnlyList<AuditRecord> records)
    {
        lock (_gate)
        {
            foreach (var record in records)
            {
                _records.Enqueue(record);
                if (_records.Count > Length)
                {
                    _records.Dequeue();
                }
            }
        }
    }

    public void Clear()
    {
        lock (_gate)
        {
            _records.Clear();
        }
    }

    /// <summary>Returns a record without discarding any, or null if neither the trail nor this buffer has it.</summary>
    public AuditRecord? Find(long number, AuditTrail trail)
    {
        var retained = trail.Records.FirstOrDefault(record => record.Number == number);
        lock (_gate)
        {
            return retained ?? _records.FirstOrDefault(record => record.Number == number);
        }
    }

    /// <summary>
    /// Discards the records up to the sink's last one, and returns the next contiguous batch. The trail is the only source of records that
    /// arrived in a snapshot.
    /// </summary>
    public IReadOnlyList<AuditRecord> After(long number, int max, AuditTrail trail)
    {
        var kept = trail.After(number, max);
        lock (_gate)
        {
            AuditRecord? first;
            while (_records.TryPeek(out first) && first.Number <= number)
            {
                _records.Dequeue();
            }

            return first is null || kept.Count == 0 || kept[0].Number <= first.Number
                ? kept
                : [.. _records.Take(max).TakeWhile((record, offset) => record.Number == first.Number + offset)];
        }
    }
}
