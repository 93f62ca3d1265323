using Failover.Elections;

namespace Failover.Administration;

/// <summary>A stage of a vacancy that one alert must cover: no request, an open request, or an escalated request.</summary>
internal sealed class VacancyStage(WatchedVacancy vacancy, string alertEvent, ElectionState election)
{
    public WatchedVacancy Vacancy => vacancy;

    public string Event => alertEvent;

    /// <summary>The election as it was last seen in this stage.</summary>
    public ElectionState Election { get; set; } = election;

    public required TimeSpan DueAt { get; set; }

    /// <summary>Whether the stage belongs to a <see cref="VacancyNotice"/>.</summary>
    public bool IsCovered { get; set; }

    /// <summary>Includes a replicated timestamp, so that it stays unique even after all data directories have been replaced.</summary>
    public string Id => Election.Request switch
    {
        null => $"{Election.Name}-after-term-{Election.Term}-{Election.Since.ToUnixTimeSeconds()}",
        { IsEscalated: true } request => $"request-{request.Number}-{request.OpenedAt.ToUnixTimeSeconds()}-escalated",
        var request => $"request-{request.Number}-{request.OpenedAt.ToUnixTimeSeconds()}",
    };
}
