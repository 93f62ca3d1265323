using System.Collections.ObjectModel;
using System.ComponentModel;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>An election without its candidates and evidence, which make up most of its status.</summary>
internal sealed record ElectionRow
{
    private const int MaxTerms = 8;

    public required string Name { get; init; }

    [Description("The partition set or group (NAME~*) that the election belongs to, or null.")]
    public required string? Set { get; init; }

    public required ElectionCondition Condition { get; init; }

    public required long Term { get; init; }

    [Description("The leader or, during an outage, the last known leader.")]
    public required string? Leader { get; init; }

    public required DateTimeOffset Since { get; init; }

    [Description("Whether 'since' includes the time that it took to detect the leader's failure.")]
    public required bool IncludesDetection { get; init; }

    public required VacancyCause Cause { get; init; }

    [Description("The cause of the vacancy with the last leader's name, such as 'web1 crashed'; null if there is a leader.")]
    public required string? Vacancy { get; init; }

    public required string? WhyVacant { get; init; }

    public required string? NextStep { get; init; }

    public required PromotionPolicy Policy { get; init; }

    public required int PolicyRevision { get; init; }

    public required bool IsPolicySetByOperator { get; init; }

    public required bool IsPaused { get; init; }

    [Description("The number of eligible candidates other than the leader.")]
    public required int Standbys { get; init; }

    [Description("If a drained leader keeps the election because it has no standby, the drained candidates that could become one.")]
    public required IReadOnlyList<string> DrainedStandbys { get; init; }

    public required RequestSummary? Request { get; init; }

    [Description("The latest leaderships, oldest first and without labels; at most 8.")]
    public required IReadOnlyList<TermRecord> History { get; init; }

    public static ElectionRow Of(ElectionStatus election, bool isOutage, IReadOnlySet<string> drained) => new()
    {
        Name = election.Name,
        Set = ElectionSets.NameOf(election),
        Condition = ConditionOf(election, isOutage),
        Term = election.Term,
        Leader = election.Leader?.Member,
        Since = VacancyTime.Since(election),
        IncludesDetection = election.DetectionMs is not null,
        Cause = election.Cause,
        Vacancy = election.Leader is null ? VacancySummary.CauseOf(election, drained) : null,
        WhyVacant = election.WhyVacant,
        NextStep = election.NextStep,
        Policy = election.Policy,
        PolicyRevision = election.PolicyRevision,
        IsPolicySetByOperator = election.IsPolicySetByOperator,
        IsPaused = election.Pause is not null,
        Standbys = election.Candidates.Count(candidate => candidate.Excluded is null && candidate.Member != election.Leader?.Member),
        DrainedStandbys = isOutage ? [] : DrainedStandby.FindAll(election, drained),
        Request = election.Request is { } request && !isOutage ? RequestSummary.Of(election, request) : null,
        History = [.. election.History.TakeLast(MaxTerms).Select(term => term with { Labels = ReadOnlyDictionary<string, string>.Empty })],
    };

    /// <summary>Without a majority every lease has expired and no request can be decided, regardless of the last known state.</summary>
    public static ElectionCondition ConditionOf(ElectionStatus election, bool isOutage) => election switch
    {
        _ when isOutage => ElectionCondition.Vacant,
        { Request.IsEscalated: true } => ElectionCondition.Escalated,
        { Request: not null } => ElectionCondition.Requested,
        { Leader: null } => ElectionCondition.Vacant,
        _ when FailingWorkText.HasIncident(election) => ElectionCondition.Failing,
        { Pause: not null } => ElectionCondition.Paused,
        { HandOver: not null } => ElectionCondition.HandingOver,
        _ => ElectionCondition.Led,
    };
}
