namespace Failover;

/// <summary>Identifies the leader of an election, as recorded in the replicated log. Immutable.</summary>
/// <param name="Member">The configured name of the member.</param>
/// <param name="Incarnation">The number of the member's session. It increases with each session that the member opens.</param>
/// <param name="Address">The address the member advertises to applications (for example its HTTP base address), or null.</param>
/// <param name="Labels">The member's labels, for example <c>zone</c>.</param>
public sealed record LeaderInfo(string Member, long Incarnation, string? Address, IReadOnlyDictionary<string, string> Labels);
