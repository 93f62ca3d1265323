namespace Failover.Coordination;

/// <summary>What the coordinator found at a member's address.</summary>
/// <param name="Outcome">The result of the probe.</param>
/// <param name="Process">The process that responded under the member's name, or null.</param>
/// <param name="Problem">The cause of any other outcome, as a clause for an operator.</param>
internal sealed record AddressFinding(AddressOutcome Outcome, Guid? Process = null, string Problem = "");
