namespace Failover.Shared;

/// <summary>The values of <see cref="Audit.AuditRecord.Verb"/> that code reads back. They are hashed, so they must not change.</summary>
internal static class AuditVerbs
{
    public const string Promoted = "promoted";
    public const string Vacated = "vacated";
    public const string ResignationBegan = "resignation-began";
    public const string RequestApproved = "request-approved";
    public const string Drained = "drained";
    public const string Deposed = "deposed";
    public const string HandOverBegan = "hand-over-began";
    public const string HandOverAborted = "hand-over-aborted";
    public const string ElectionRemoved = "election-removed";
    public const string SessionClosed = "session-closed";

    /// <summary>The first record of a recovered history.</summary>
    public const string Recovered = "recovered";
}
