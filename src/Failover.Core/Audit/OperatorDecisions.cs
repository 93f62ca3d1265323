using System.Collections.Immutable;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Audit;

/// <summary>
/// The latest audit records that operators caused. They are retained separately because one crash can write more automatic records than
/// the trail keeps. Immutable.
/// </summary>
/// <remarks>
/// The state machine's rules must never read this: a snapshot from an earlier release lacks it, so it can differ between members.
/// </remarks>
internal sealed class OperatorDecisions(ImmutableQueue<AuditRecord> bulk, ImmutableQueue<AuditRecord> others, int count)
{
    public const int Capacity = 1_000;

    /// <summary>The prefix of the reason of every handover that balancing starts.</summary>
    public const string BalanceReason = "balance: ";

    public static readonly OperatorDecisions Empty = new([], [], 0);

    /// <summary>The retained records, oldest first. Merged on first use, because one entry may add thousands.</summary>
    public IReadOnlyList<AuditRecord> Records => field ??= [.. bulk.Concat(others).OrderBy(record => record.Number)];

    /// <summary>Indexed on first use: the status looks up every vacant election.</summary>
    private ILookup<string?, AuditRecord> Deposals =>
        field ??= Records.Where(DeposalRecords.IsDeposal).ToLookup(record => record.Member);

    /// <summary>Whether an operator caused a record, rather than the cluster or a member's own code.</summary>
    public static bool IsDecision(AuditRecord record) => record.Actor is not null && record.Method != OperatorNote.Application;

    /// <summary>Adds a record if an operator caused it.</summary>
    public OperatorDecisions With(AuditRecord record)
    {
        if (!IsDecision(record))
        {
            return this;
        }

        var nextBulk = bulk;
        var nextOthers = others;
        if (IsBulk(record))
        {
            nextBulk = bulk.Enqueue(record);
        }
        else
        {
            nextOthers = others.Enqueue(record);
        }

        if (count < Capacity)
        {
            return new OperatorDecisions(nextBulk, nextOthers, count + 1);
        }

        // At capacity, the records of bulk commands are dropped first.
        return nextBulk.IsEmpty
            ? new OperatorDecisions(nextBulk, nextOthers.Dequeue(), count)
            : new OperatorDecisions(nextBulk.Dequeue(), nextOthers, count);
    }

    /// <summary>The record of the operator who deposed a session, or null.</summary>
    public AuditRecord? FindDeposal(SessionId session) => Deposals[session.ToString()].FirstOrDefault();

    /// <summary>Rejections and balancing handovers can also number in the thousands, so they are evicted first.</summary>
    private static bool IsBulk(AuditRecord record) =>
        record.Refused
        || (record.Verb is AuditVerbs.HandOverBegan or AuditVerbs.HandOverAborted or AuditVerbs.Promoted && HasBalanceReason(record));

    /// <summary>The hashed format of a record has no field for this, so the reason is the only sign that balancing caused it.</summary>
    private static bool HasBalanceReason(AuditRecord record) => record.Reason?.StartsWith(BalanceReason, StringComparison.Ordinal) == true;
}
