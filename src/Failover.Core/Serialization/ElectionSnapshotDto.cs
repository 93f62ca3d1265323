using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>The serialized form of an election in a snapshot.</summary>
internal sealed record ElectionSnapshotDto
{
    public required string Name { get; init; }

    [JsonConverter(typeof(PolicyConverter))]
    public required PromotionPolicy Policy { get; init; }

    public required ImmutableArray<Candidate> Candidates { get; init; }

    public required ImmutableArray<Quarantine> Quarantined { get; init; }

    public SessionId? Leader { get; init; }

    public required long Term { get; init; }

    public required VacancyCause Cause { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Reason { get; init; }

    public required DateTimeOffset Since { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? DetectionMs { get; init; }

    public required ImmutableArray<TermRecord> History { get; init; }

    public required int PolicyRevision { get; init; }

    /// <summary>Null in snapshots from an earlier release, in which only operators could change a policy.</summary>
    public bool? IsPolicySetByOperator { get; init; }

    public PromotionRequest? Request { get; init; }

    public required ImmutableArray<PassedOver> PassedOver { get; init; }

    public required ImmutableArray<long> RecentTerms { get; init; }

    public required bool IsForced { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ChosenBy { get; init; }

    public HandOver? HandOver { get; init; }

    public Pause? Pause { get; init; }

    /// <summary>Since format 4.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAbandoned { get; init; }

    public static ElectionSnapshotDto Of(ElectionState election) => new()
    {
        Name = election.Name,
        Policy = election.Policy,
        Candidates = [.. election.Candidates.Values],
        Quarantined = [.. election.Quarantined.Values],
        Leader = election.Leader,
        Term = election.Term,
        Cause = election.Cause,
        Reason = election.Reason,
        Since = election.Since,
        DetectionMs = election.DetectionMs,
        History = election.History,
        PolicyRevision = election.PolicyRevision,
        IsPolicySetByOperator = election.IsPolicySetByOperator,
        Request = election.Request,
        PassedOver = election.PassedOver,
        RecentTerms = election.RecentTerms,
        IsForced = election.IsForced,
        ChosenBy = election.ChosenBy,
        HandOver = election.HandOver,
        Pause = election.Pause,
        IsAbandoned = election.IsAbandoned,
    };

    public ElectionState ToState(SharedValues shared) => new()
    {
        Name = Name,
        Policy = shared.Share(Policy),
        Candidates = shared.MapOf(Candidates),
        Quarantined = Ordinal.Map(Quarantined, quarantine => quarantine.Member),
        Leader = Leader is { } leader ? shared.Share(leader) : null,
        Term = Term,
        Cause = Cause,
        Reason = Reason,
        Since = Since,
        DetectionMs = DetectionMs,
        History = History,
        PolicyRevision = PolicyRevision,
        IsPolicySetByOperator = IsPolicySetByOperator ?? PolicyRevision > 1,
        Request = Request,
        PassedOver = PassedOver,
        RecentTerms = RecentTerms,
        IsForced = IsForced,
        ChosenBy = ChosenBy,
        HandOver = HandOver,
        Pause = Pause,
        IsAbandoned = IsAbandoned,
    };
}
