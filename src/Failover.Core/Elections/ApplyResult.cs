using Failover.Audit;

namespace Failover.Elections;

/// <summary>The result of applying a log entry.</summary>
/// <param name="State">The resulting state.</param>
/// <param name="Events">What changed, in order.</param>
/// <param name="Audit">The records added to the audit trail, which may be more than the state retains.</param>
internal sealed record ApplyResult(ClusterState State, IReadOnlyList<ClusterEvent> Events, IReadOnlyList<AuditRecord> Audit);
