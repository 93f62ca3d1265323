namespace Failover.Coordination;

/// <summary>What the coordinator found at a member's address. The problem is a clause for an operator.</summary>
internal sealed record AddressFinding(AddressOutcome Outcome, Guid? Process = null, string Problem = "")
{
    /// <summary>For a new voter: the voters that it cannot reach, with their addresses; null if there are none.</summary>
    public string? Unreachable { get; init; }
}
