namespace Failover.Operations;

/// <summary>An earlier approval that does not count for the current plan or revision. Its operator must approve again.</summary>
/// <param name="Actor">The operator who gave it.</param>
/// <param name="Reason">Why it does not count, as a sentence without a final period.</param>
public sealed record LapsedApproval(string Actor, string Reason);
