namespace Failover.Shared;

/// <summary>Counts elections by their condition. Each partition counts as an election.</summary>
/// <param name="Elections">All elections.</param>
/// <param name="Led">The elections that have a leader.</param>
/// <param name="Requests">The open promotion requests.</param>
/// <param name="Paused">The paused elections, with or without a leader.</param>
/// <param name="Handovers">The handovers in progress.</param>
/// <param name="LongestVacancy">The election that has been without a leader the longest, or null.</param>
/// <param name="VacantSince">When that vacancy began, or null.</param>
internal sealed record ElectionTotals(
    int Elections, int Led, int Requests, int Paused, int Handovers, string? LongestVacancy, DateTimeOffset? VacantSince)
{
    /// <summary>Those of <see cref="Requests"/> that cannot be approved yet, because no candidate is eligible.</summary>
    public int RequestsWithoutCandidate { get; init; }

    /// <summary>The elections whose work keeps failing, with or without a leader.</summary>
    public int Failing { get; init; }

    public static ElectionTotals Of(IReadOnlyList<ElectionStatus> elections, bool isOutage)
    {
        var longest = elections.Where(election => election.Leader is null).MinBy(VacancyTime.Since);
        return new ElectionTotals(
            elections.Count,
            isOutage ? 0 : elections.Count(election => election.Leader is not null),
            isOutage ? 0 : elections.Count(election => election.Request is not null),
            elections.Count(election => election.Pause is not null),
            isOutage ? 0 : elections.Count(election => election.HandOver is not null),
            longest?.Name,
            longest is null ? null : VacancyTime.Since(longest))
        {
            Failing = elections.Count(election => election.RepeatedFailure is not null),
            RequestsWithoutCandidate = isOutage ? 0 : elections.Count(LacksCandidate),
        };
    }

    private static bool LacksCandidate(ElectionStatus election) =>
        election.Request is { Candidate: null } && RejectionAdvice.Of(election) is null;
}
