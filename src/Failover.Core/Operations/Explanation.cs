namespace Failover.Operations;

/// <summary>The coordinator's explanation of an election's state at one instant. Immutable.</summary>
public sealed record Explanation
{
    /// <summary>The name of the election.</summary>
    public required string Election { get; init; }

    /// <summary>The coordinator that produced the explanation.</summary>
    public required string Coordinator { get; init; }

    /// <summary>The current term, or the last term during a vacancy.</summary>
    public required long Term { get; init; }

    /// <summary>
    /// One sentence that explains why this member leads, or why there is no leader, and what would change that. A second one follows if
    /// the election keeps failing or losing its leader.
    /// </summary>
    public required string Summary { get; init; }

    /// <summary>Additional details, one sentence each.</summary>
    public required IReadOnlyList<string> Details { get; init; }

    /// <summary>
    /// The <c>failover</c> CLI arguments that an operator can run to address the vacancy. Null if the election has a leader or no action is
    /// needed. The operator must replace the placeholders <c>TEXT</c> and <c>CANDIDATE</c>.
    /// </summary>
    public string? NextStep { get; init; }

    /// <summary>
    /// The milliseconds between the previous leader's release and the current leader's report that it is active, as observed by this
    /// coordinator; null if it missed either event. They may go unreported when a member stops, if it or its successor leads more than 100
    /// elections.
    /// </summary>
    public double? GapMs { get; init; }

    /// <summary>All candidates: the eligible ones in rank order, followed by the excluded ones with their reasons.</summary>
    public required IReadOnlyList<CandidateReport> Candidates { get; init; }

    /// <summary>The members whose thread pools are starved, or null. Used to plan a balance, and not serialized.</summary>
    internal IReadOnlyList<string>? StarvedMembers { get; init; }

    /// <summary>The starved members whose pools make no progress. Null if no member is starved.</summary>
    internal IReadOnlyList<string>? StalledMembers { get; init; }
}
