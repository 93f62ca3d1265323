using System.Collections.Immutable;
using Failover.Sessions;

namespace Failover.Elections;

internal sealed record ElectionState
{
    /// <summary>The number of past leaderships retained for policies that count them and for members that missed some.</summary>
    public const int HistoryLength = 32;

    public required string Name { get; init; }

    public PromotionPolicy Policy { get; init; } = PromotionPolicy.Automatic;

    public ImmutableSortedDictionary<string, Candidate> Candidates { get; init; } = Ordinal.Empty<Candidate>();

    public ImmutableSortedDictionary<string, Quarantine> Quarantined { get; init; } = Ordinal.Empty<Quarantine>();

    public SessionId? Leader { get; init; }

    /// <summary>The term of the current leader, or of the last leader during a vacancy (rule 9).</summary>
    public long Term { get; init; }

    /// <summary>The cause of the current vacancy, or of the vacancy that preceded the current leader.</summary>
    public VacancyCause Cause { get; init; } = VacancyCause.FirstElection;

    /// <summary>The human-readable reason for the vacancy; null if none was given or the election has a leader.</summary>
    public string? Reason { get; init; }

    /// <summary>When the current leadership or vacancy began, by the coordinator's wall clock. No safety rule may use it.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>
    /// During a vacancy, an upper bound of the time from the leader's failure until <see cref="Since"/>, or null. For display only: earlier
    /// releases drop it, so no rule or hash may depend on it.
    /// </summary>
    public int? DetectionMs { get; init; }

    /// <summary>The latest leaderships, oldest first.</summary>
    public ImmutableArray<TermRecord> History { get; init; } = [];

    /// <summary>Increases with each policy change, which invalidates decisions made under an earlier policy.</summary>
    public int PolicyRevision { get; init; } = 1;

    /// <summary>Whether an operator set the policy. If so, it overrides the members' settings until an operator resets it.</summary>
    public bool IsPolicySetByOperator { get; init; }

    public PromotionRequest? Request { get; init; }

    /// <summary>The sessions that are not proposed again during this vacancy.</summary>
    public ImmutableArray<PassedOver> PassedOver { get; init; } = [];

    /// <summary>The terms of the automatic promotions in the policy's window, oldest first.</summary>
    public ImmutableArray<long> RecentTerms { get; init; } = [];

    /// <summary>
    /// Whether the current leader was promoted by force, in which case the overridden exclusion does not end its leadership.
    /// </summary>
    public bool IsForced { get; init; }

    /// <summary>The operator that chose the current leader, or null. Balancing does not move a chosen leader.</summary>
    public string? ChosenBy { get; init; }

    public HandOver? HandOver { get; init; }

    public Pause? Pause { get; init; }

    /// <summary>Whether the last candidate left deliberately, rather than by crashing or shutting down. Only in a group.</summary>
    public bool IsAbandoned { get; init; }

    public bool IsVacant => Leader is null;

    /// <summary>Whether the election is vacant because its last leader failed, resigned or was removed.</summary>
    public bool HasUnplannedVacancy =>
        IsVacant && Cause is not (VacancyCause.FirstElection or VacancyCause.HandedOver or VacancyCause.Goodbye);

    /// <summary>The latest leadership, which may still be active; null before the first.</summary>
    public TermRecord? Last => History.Length > 0 ? History[^1] : null;
}
