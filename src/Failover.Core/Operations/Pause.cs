namespace Failover.Operations;

/// <summary>An operator's suspension of an election's promotions.</summary>
/// <param name="By">The operator that paused the election, and the reason.</param>
/// <param name="DurationMs">
/// The duration in milliseconds, timed by each coordinator from when it first observes the pause; null to pause until resumed.
/// </param>
public sealed record Pause(OperatorNote By, long? DurationMs);
