namespace Failover.Operations;

/// <summary>A request to distribute leaderships evenly. Immutable.</summary>
/// <param name="By">The requesting actor. The idempotency keys of the handovers are derived from its key.</param>
public sealed record BalanceRequest(OperatorNote By)
{
    /// <summary>The elections that may move. Default: null, for all.</summary>
    public ElectionSelector? Selector { get; init; }

    /// <summary>Further restricts the elections to these exact names, such as those that the actor may operate. Default: null.</summary>
    public IReadOnlySet<string>? Elections { get; init; }

    /// <summary>
    /// Whether to include the elections whose promotions require approval, and to approve their handovers. The whole plan is then
    /// performed in one call, once enough operators have approved it; see <see cref="BalanceReport.IsAwaitingApproval"/>. Default: false.
    /// </summary>
    public bool Approve { get; init; }

    /// <summary>
    /// With <see cref="Approve"/>, the <see cref="BalanceReport.Plan"/> of the dry run that the operator reviewed. If the plan has changed,
    /// nothing is approved, and every move has the outcome <see cref="OperatorOutcome.Stale"/>. Default: null, for the current plan.
    /// </summary>
    public string? ExpectedPlan { get; init; }

    /// <summary>Whether to also move leaders that an operator chose, for example with a handover. Default: false.</summary>
    public bool IncludeChosen { get; init; }

    /// <summary>Whether to return all planned handovers without performing or approving them.</summary>
    public bool DryRun { get; init; }

    /// <summary>Returns the names of the elections that may move, or null for all.</summary>
    internal IReadOnlySet<string>? Resolve(ClusterStatus status, CancellationToken cancellationToken) => Selector is null
        ? Elections
        : Selector.Select(status, cancellationToken).Select(election => election.Name)
            .Where(name => Elections?.Contains(name) != false)
            .ToHashSet();
}
