namespace Failover.Operations;

/// <summary>The result of an operator command. It is retained so that a retry returns the same result.</summary>
/// <param name="Key">The command's idempotency key.</param>
/// <param name="Outcome">The outcome of an operator command.</param>
/// <param name="Message">What the command did, or why it failed, as a sentence without a final period.</param>
/// <param name="Election">The election that the command applies to, or null.</param>
/// <param name="Term">The resulting term, or 0.</param>
public sealed record OperatorResult(string Key, OperatorOutcome Outcome, string Message, string? Election = null, long Term = 0)
{
    /// <summary>The number of the promotion request that the command applies to, or 0.</summary>
    public long Request { get; init; }

    /// <summary>The name of the invalid field, or null.</summary>
    public string? Field { get; init; }

    /// <summary>Whether this was a dry run, which changes nothing.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>For a drill, the time without a leader during each of the two handovers, in milliseconds.</summary>
    public IReadOnlyList<double>? GapsMs { get; init; }

    /// <summary>See <see cref="OperatorNote.Digest"/>.</summary>
    public string? Digest { get; init; }

    /// <summary>Whether the command succeeded.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public bool Done => Outcome == OperatorOutcome.Done;

    /// <summary>Returns this result, or an error if the caller reused the idempotency key for a different command.</summary>
    internal OperatorResult For(OperatorNote by) => Digest is null || by.Digest is null || Digest == by.Digest
        ? this
        : new OperatorResult(Key, OperatorOutcome.Invalid, "this key was used for another command before; use a new one")
        {
            Field = "Idempotency-Key",
            Digest = by.Digest,
        };
}
