using Failover.Operations;

namespace Failover.Administration;

/// <summary>A move of a plan, and what its approval depends on.</summary>
/// <param name="Move">The move.</param>
/// <param name="PolicyRevision">The revision of the election's policy when the move was planned.</param>
/// <param name="Approvals">How many operators must approve it; 0 if the policy allows it.</param>
internal sealed record PlannedMove(BalanceMove Move, int PolicyRevision, int Approvals)
{
    /// <summary>The digest of the <see cref="PlannedGroup"/> that covers the move, or null if it is approved by name.</summary>
    public string? GroupDigest { get; init; }

    /// <summary>Whether the leader is already giving up the election for this command, so that only the approvals are missing.</summary>
    public bool HasBegun { get; init; }

    public bool IsApprovedByName => Approvals > 0 && GroupDigest is null;
}
