using Failover.Audit;

namespace Failover.Elections;

/// <summary>The result of applying a log entry. It may have more audit records than the state retains.</summary>
internal sealed record ApplyResult(ClusterState State, IReadOnlyList<ClusterEvent> Events, IReadOnlyList<AuditRecord> Audit);
