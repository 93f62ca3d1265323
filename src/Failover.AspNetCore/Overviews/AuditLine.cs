using Failover.Audit;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>An audit record with its texts reworded for display. The record's own texts are hashed, so they cannot change.</summary>
internal sealed record AuditLine(AuditRecord Record, string Action, string Explanation, bool IsRejection)
{
    public static AuditLine Of(AuditRecord record) =>
        new(record, DisplayText.Action(record), DisplayText.Explanation(record), DisplayText.IsRejection(record));
}
