using System.Collections.Immutable;

namespace Failover.Audit;

/// <summary>
/// The latest audit records, hash-chained and identical on every member. Immutable. One entry may add thousands of records, so appending is
/// cheap and the list is built only when it is read.
/// </summary>
internal sealed class AuditTrail(IReadOnlyList<AuditRecord> older, string head, long count)
{
    /// <summary>The number of records that the replicated state retains.</summary>
    public const int Length = 1_000;

    public static readonly AuditTrail Empty = new([], "", 0);

    /// <summary>The retained records, oldest first.</summary>
    public IReadOnlyList<AuditRecord> Records => field ??= older.Concat(Newer.Reverse()).TakeLast(Length).ToArray();

    /// <summary>The latest records that operators caused, including those that are no longer among <see cref="Records"/>.</summary>
    public OperatorDecisions Decisions { get; private init; } = OperatorDecisions.Empty;

    /// <summary>The decisions that are older than all <see cref="Records"/>, oldest first.</summary>
    public IEnumerable<AuditRecord> EarlierDecisions => Decisions.Records.TakeWhile(record => record.Number <= count - Records.Count);

    /// <summary>The hash of the newest record.</summary>
    public string Head => head;

    /// <summary>The total number of records ever appended.</summary>
    public long Count => count;

    /// <summary>The newest record. The trail must not be empty.</summary>
    public AuditRecord Newest => Newer.IsEmpty ? older[^1] : Newer.Peek();

    /// <summary>The records appended after the older ones, newest first.</summary>
    private ImmutableStack<AuditRecord> Newer { get; init; } = [];

    /// <summary>Rebuilds a trail from a snapshot.</summary>
    public static AuditTrail Restore(
        IEnumerable<AuditRecord> earlierDecisions, IReadOnlyList<AuditRecord> records, string head, long count) => new(records, head, count)
        {
            Decisions = earlierDecisions.Concat(records).Aggregate(OperatorDecisions.Empty, (decisions, record) => decisions.With(record)),
        };

    /// <summary>Returns the retained records after the specified number, oldest first.</summary>
    public IReadOnlyList<AuditRecord> After(long number, int max)
    {
        var skipped = Records.Count == 0 ? 0 : (int)Math.Clamp(number + 1 - Records[0].Number, 0, Records.Count);
        return [.. Records.Skip(skipped).Take(max)];
    }

    /// <summary>Appends a record and chains its hash to <see cref="Head"/>.</summary>
    public AuditTrail Append(AuditRecord record)
    {
        var hashed = record with { Hash = AuditHash.Of(Head, record) };
        var decisions = Decisions.With(hashed);
        return count % Length == 0
            ? new AuditTrail(Records, hashed.Hash, record.Number) { Newer = [hashed], Decisions = decisions }
            : new AuditTrail(older, hashed.Hash, record.Number) { Newer = Newer.Push(hashed), Decisions = decisions };
    }
}
