using Failover.Audit;

namespace Failover.Membership;

/// <summary>
/// Estimates the coordinator's wall clock from the newest audit record and the monotonic time since it was applied. The age of a term
/// cannot be measured with this member's wall clock, because wall clocks need not be synchronized. Immutable.
/// </summary>
/// <remarks>Valid only while this member has a session. Before the record of that session, the newest may be a replayed one.</remarks>
internal sealed class ClusterClock(AuditTrail audit, TimeProvider time)
{
    private readonly long _appliedAt = time.GetTimestamp();

    public DateTimeOffset Now => audit.Count == 0 ? time.GetUtcNow() : audit.Newest.At + time.GetElapsedTime(_appliedAt);
}
