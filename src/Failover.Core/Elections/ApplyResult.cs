using Failover.Audit;

namespace Failover.Elections;

/// <summary>What came of an entry.</summary>
/// <param name="State">The state after it.</param>
/// <param name="Events">What changed, in order.</param>
/// <param name="Audit">The records that it added to the audit trail. They may be more than the state keeps.</param>
internal sealed record ApplyResult(ClusterState State, IReadOnlyList<ClusterEvent> Events, IReadOnlyList<AuditRecord> Audit);
