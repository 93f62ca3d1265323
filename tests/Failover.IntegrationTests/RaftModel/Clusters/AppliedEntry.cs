namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>An entry as it was applied to a member's state machine.</summary>
internal sealed record AppliedEntry(long Index, long RaftTerm, string Content);
