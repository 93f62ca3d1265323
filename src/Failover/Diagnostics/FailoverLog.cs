using Failover.Elections;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// Logs a failover as one event with the old and the new leader, the cause and the time without a leader. The source generator allows
/// only one message per event id, and these are further forms of events 1002, 1020 and 2200.
/// </summary>
internal static class FailoverLog
{
    private const string Previous = " The previous leader was {PreviousLeader} ({Cause}{Detail})";
    private const string Vacancy = ", and there was no leader for {VacancyMilliseconds:0} ms.";

    /// <summary>The member that led before the current leader, or null.</summary>
    public static string? PreviousLeaderOf(ElectionState election) =>
        election.History is [.., var previous, _] ? previous.Leader.Member : null;

    /// <summary>The time without a leader before the current one, or null if it was not measured.</summary>
    public static double? VacancyMsOf(ElectionState election) => election.Last is { } last && !VacancyTime.IsUnmeasured(last)
        ? VacancyTime.TotalMs(last.Cause, last.VacantMs, last.DetectionMs)
        : null;

    /// <summary>Logs event 1020 without a time, because none was measured.</summary>
    public static void ManyFailedOver(this ILogger logger, LogLevel level, int count, string leaders, string previousLeaders, string causes)
    {
        if (!logger.IsEnabled(level))
        {
            return;
        }

        const string Template = "{Count} elections have a new leader: {Leaders}. The previous leader was {PreviousLeaders} ({Causes}).";
#pragma warning disable CA1848 // The source generator already has a message for this id.
        logger.Log(level, new EventId(1020, nameof(ElectionLog.ManyFailedOver)), Template, count, leaders, previousLeaders, causes);
#pragma warning restore CA1848
    }

    /// <summary>Logs event 2200 on the coordinator, and event 1002 on the other members. The detail continues the cause.</summary>
    public static void FailedOver(this ILogger logger, LogLevel level, bool isCoordinator, ElectionState election, string detail)
    {
        if (!logger.IsEnabled(level))
        {
            return;
        }

        var (id, start) = isCoordinator
            ? (new EventId(2200, nameof(SessionLog.Promoted)), "Election {Election}: {Member} leads in term {Term}.")
            : (new EventId(1002, nameof(ElectionLog.LeaderChanged)), "Election {Election}: {Leader} leads in term {Term}.");
        object?[] values = [election.Name, election.Leader?.Member, election.Term, PreviousLeaderOf(election), election.Cause, detail];
        var vacancyMs = VacancyMsOf(election);
#pragma warning disable CA1848, CA2254 // There are only four templates.
        logger.Log(level, id, start + Previous + (vacancyMs is null ? "." : Vacancy), vacancyMs is null ? values : [.. values, vacancyMs]);
#pragma warning restore CA1848, CA2254
    }
}
