namespace Failover.Operations;

/// <summary>The result of a drain that may approve its handovers. Immutable.</summary>
/// <param name="Key">The command's idempotency key.</param>
/// <param name="Outcome">
/// The outcome. <see cref="OperatorOutcome.Done"/> means that the member is drained, unless <see cref="Handovers"/> is awaiting approval.
/// A drain that approves its handovers is done only if another member leads every election that this member led last and whose successor
/// may need approval. Paused elections do not count, nor do vacant ones without a running candidate.
/// </param>
/// <param name="Message">What the command did, or why it failed, as a sentence without a final period.</param>
public sealed record DrainResult(string Key, OperatorOutcome Outcome, string Message)
{
    /// <summary>The name of the invalid field, or null.</summary>
    public string? Field { get; init; }

    /// <summary>Whether this was a dry run, which changes nothing.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The handovers that need approval, and who approved them. Null if the command did not plan any.</summary>
    public BalanceReport? Handovers { get; init; }

    internal static DrainResult Of(OperatorResult result) =>
        new(result.Key, result.Outcome, result.Message) { Field = result.Field, IsDryRun = result.IsDryRun };
}
