using Failover.Audit;

namespace Failover.Hosting.Audit;

/// <summary>
/// The records that one sink has yet to get. The replicated state keeps too few for that: one crash may vacate thousands of seats at once.
/// Safe to use from any thread.
/// </summary>
internal sealed class AuditBacklog
{
    /// <summary>Enough for a vacancy and a promotion in each election of the largest cluster. Beyond it the oldest are dropped.</summary>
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

    /// <summary>Forgets what the sink has, and returns the oldest of the others, with no gap among them.</summary>
    /// <param name="number">The last record that the sink has.</param>
    /// <param name="most">How many it takes at once.</param>
    /// <param name="trail">What the state keeps. Records that came in a snapshot are only there.</param>
    public IReadOnlyList<AuditRecord> After(long number, int most, AuditTrail trail)
    {
        var kept = trail.After(number, most);
        lock (_gate)
        {
            AuditRecord? first;
            while (_records.TryPeek(out first) && first.Number <= number)
            {
                _records.Dequeue();
            }

            return first is null || kept.Count == 0 || kept[0].Number <= first.Number
                ? kept
                : [.. _records.Take(most).TakeWhile((record, place) => record.Number == first.Number + place)];
        }
    }
}
