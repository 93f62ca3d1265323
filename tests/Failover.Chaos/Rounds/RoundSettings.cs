using Failover.Chaos.Plans;

namespace Failover.Chaos.Rounds;

/// <summary>
/// The parameters of a round. The seed determines the plan and all other choices. Faults start during <c>Length</c>, and none lasts
/// longer than that.
/// </summary>
internal sealed record RoundSettings(FaultGroup Group, int Seed, TimeSpan Length)
{
    private const int MaxApprovals = 2;

    /// <summary>One in this many rounds has no operators, to measure the cost of the fault alone.</summary>
    private const int OneWithoutOperators = 5;

    /// <summary>Additional groups that each inject one fault into the same cluster.</summary>
    public IReadOnlyList<FaultGroup> Also { get; init; } = [];

    /// <summary>The only fault to inject, or null for all faults of the group. Such a round has three members and no operators.</summary>
    public FaultKind? OnlyFault { get; init; }

    /// <summary>
    /// The approvals that a promotion requires, from 0 (automatic) to 2, derived from the seed. Null means automatic promotion without
    /// operators.
    /// </summary>
    public int? Approvals => HasOperators ? (int)((uint)Seed % (MaxApprovals + 1)) : null;

    private bool HasOperators =>
        OnlyFault is null && Group != FaultGroup.Load && (NeedsGrowingLog || (uint)Seed % OneWithoutOperators != 0);

    /// <summary>Only the operators' commands append enough entries to reach the failpoints of a snapshot.</summary>
    private bool NeedsGrowingLog => Group == FaultGroup.Steps || Also.Contains(FaultGroup.Steps);
}
