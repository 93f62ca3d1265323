namespace Failover.Operations;

/// <summary>An eligible member that a balance avoids, so that the leaderships may stay uneven.</summary>
/// <param name="Member">The name of the member.</param>
/// <param name="Reason">The human-readable reason.</param>
public sealed record SkippedMember(string Member, string Reason);
