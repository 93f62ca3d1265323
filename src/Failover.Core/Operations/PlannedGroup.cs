namespace Failover.Operations;

/// <summary>What the approval of a plan covers in an election group, including the keys that the group gains later.</summary>
/// <param name="Group">The name of the group.</param>
/// <param name="Policy">The policy of the keys that are covered.</param>
/// <param name="Successors">The members that may be promoted, sorted by name.</param>
public sealed record PlannedGroup(string Group, PromotionPolicy Policy, IReadOnlyList<string> Successors);
