namespace Failover.Operations;

/// <summary>An election, as the replicated log has it. Immutable.</summary>
public sealed record ElectionStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>The term of the present leader or, in a vacancy, of the last; 0 before the first.</summary>
    public required long Term { get; init; }

    /// <summary>The leader, or null while the seat is vacant.</summary>
    public LeaderInfo? Leader { get; init; }

    /// <summary>
    /// Why the responding member's view may be out of date, or null. While it is set,
    /// <see cref="Leader"/> is only the last known leader.
    /// </summary>
    public string? Outage { get; init; }

    /// <summary>Why the seat is vacant, or was before the present leader.</summary>
    public required VacancyCause Cause { get; init; }

    /// <summary>Why nobody leads, and what keeps it so, for people; null while somebody leads.</summary>
    public string? WhyVacant { get; init; }

    /// <summary>
    /// What an operator can do about a vacancy: the arguments of the tool <c>failover</c>, for example <c>resume orders</c>. Null where
    /// there is nothing to do.
    /// </summary>
    public string? NextStep { get; init; }

    /// <summary>Since when it is led or vacant, by the coordinator's wall clock. For display only.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The policy that decides on promotions.</summary>
    public required PromotionPolicy Policy { get; init; }

    /// <summary>Rises with each change of the policy.</summary>
    public int PolicyRevision { get; init; }

    /// <summary>Whether an operator has set the policy: then it does not follow the members' settings.</summary>
    public bool IsPolicySetByOperator { get; init; }

    /// <summary>
    /// The policy in the members' settings; while they differ, the one that would be new. Null where no member has said.
    /// </summary>
    public PromotionPolicy? ConfiguredPolicy { get; init; }

    /// <summary>The members whose settings have another policy than <see cref="ConfiguredPolicy"/>.</summary>
    public IReadOnlyList<string> ConfiguredOtherwise { get; init => field = value ?? []; } = [];

    /// <summary>
    /// The enrolled candidates, as the log has them. Ranks are known to the coordinator only; see <see cref="Explanation"/>.
    /// </summary>
    public required IReadOnlyList<CandidateReport> Candidates { get; init; }

    /// <summary>The latest leaderships, oldest first; at most 32.</summary>
    public required IReadOnlyList<TermRecord> History { get; init; }

    /// <summary>The open promotion request, or null.</summary>
    public PromotionRequest? Request { get; init; }

    /// <summary>The hand-over under way, or null.</summary>
    public HandOver? HandOver { get; init; }

    /// <summary>Set while promotion is frozen.</summary>
    public Pause? Pause { get; init; }

    /// <summary>Members that are not candidates for a while.</summary>
    public IReadOnlyList<Quarantine> Quarantined { get; init => field = value ?? []; } = [];

    /// <summary>Candidates that were rejected, or not decided on in time, during this vacancy.</summary>
    public IReadOnlyList<PassedOver> PassedOver { get; init => field = value ?? []; } = [];
}
