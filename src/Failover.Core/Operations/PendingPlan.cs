namespace Failover.Operations;

/// <summary>A drain or a balance that some of the required operators have approved. Nothing has moved yet. Immutable.</summary>
public sealed record PendingPlan
{
    /// <summary>The member to drain, or null for a balance.</summary>
    public string? Member { get; init; }

    /// <summary>The operators who have approved. Their approvals count only if the next operator gets the same plan.</summary>
    public required IReadOnlyList<string> ApprovedBy { get; init; }

    /// <summary>How many distinct operators must approve.</summary>
    public required int ApprovalsNeeded { get; init; }

    /// <summary>When the oldest of the approvals expires.</summary>
    public required DateTimeOffset ExpiresAt { get; init; }
}
