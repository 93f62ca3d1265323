namespace Failover.Operations;

/// <summary>A planned leader change in progress: the leader has been requested to release its leadership, or is being deposed.</summary>
/// <param name="Target">The member to promote, or null for the best candidate other than the current leader.</param>
/// <param name="From">The leader before the handover.</param>
/// <param name="By">The actor that requested the handover.</param>
public sealed record HandOver(string? Target, string From, OperatorNote By)
{
    /// <summary>Whether this is a resignation, in which case the election's policy chooses the successor.</summary>
    public bool IsResignation { get; init; }

    /// <summary>For a resignation, how long the resigning member is ineligible, in milliseconds.</summary>
    public int QuarantineMs { get; init; }

    /// <summary>
    /// Whether the handover is forced: a leader that does not release is deposed (safety rule 7), and the target is promoted even if it is
    /// excluded.
    /// </summary>
    public bool Force { get; init; }

    /// <summary>Whether a drill or balancing started the handover, rather than an operator's choice of leader.</summary>
    [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRoutine { get; init; }
}
