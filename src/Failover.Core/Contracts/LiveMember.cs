namespace Failover;

/// <summary>A member with an open session, as recorded in the replicated log. Immutable.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Incarnation">The number of the member's session. It increases with each session that the member opens.</param>
/// <param name="Address">The address the member advertises to applications (for example its HTTP base address), or null.</param>
/// <param name="Labels">The member's labels, for example <c>zone</c>.</param>
public sealed record LiveMember(string Name, long Incarnation, string? Address, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>Whether the member is a voter.</summary>
    public bool IsVoter { get; init; }

    /// <summary>Whether the member is healthy and not drained.</summary>
    /// <remarks>A dedicated voter is also available, although it runs no application. Select workers by <see cref="Labels"/>.</remarks>
    public bool IsAvailable { get; init; } = true;
}
