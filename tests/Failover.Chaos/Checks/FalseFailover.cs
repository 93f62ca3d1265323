namespace Failover.Chaos.Checks;

/// <summary>A failover that no injected fault justifies.</summary>
/// <param name="Member">The replaced leader.</param>
/// <param name="ToTerm">The successor's term.</param>
/// <param name="Cause">The cause of the vacancy according to the audit trail, or null if it is unknown.</param>
/// <param name="FromNanoseconds">The time of the leader's last action.</param>
/// <param name="UntilNanoseconds">The time of the successor's first action.</param>
internal sealed record FalseFailover(string Member, long ToTerm, string? Cause, long FromNanoseconds, long UntilNanoseconds);
