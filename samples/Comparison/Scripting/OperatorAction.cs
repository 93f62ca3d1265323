namespace Comparison.Scripting;

/// <summary>A promotion request that the simulated operator saw, and the operator's response.</summary>
/// <param name="Request">The promotion request.</param>
/// <param name="SeenAt">When it was first seen, in nanoseconds.</param>
/// <param name="ReactionSeconds">The reaction time, or null if no operator is on duty.</param>
internal sealed record OperatorAction(long Request, long SeenAt, double? ReactionSeconds)
{
    /// <summary>The time of the approval in nanoseconds, or null if there was none.</summary>
    public long? ApprovedAt { get; init; }
}
