namespace Failover.Operations;

/// <summary>A problem that a running member reports about the key source of an election group. Immutable.</summary>
public sealed record KeySourceProblem
{
    /// <summary>The name of the member.</summary>
    public required string Member { get; init; }

    /// <summary>The name of the group, in lower case.</summary>
    public required string Group { get; init; }

    /// <summary>What is wrong.</summary>
    public required KeySourceProblemKind Kind { get; init; }

    /// <summary>When the problem began, by the member's wall clock.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>
    /// The name of the exception's type if the source is failing; otherwise null. The exception's message is only in the member's log,
    /// because it may contain a connection string.
    /// </summary>
    public string? ErrorType { get; init; }
}
