namespace Failover.Elections;

/// <summary>
/// Reads from an election's history whether its work fails, and on which members. Alerts, ranking and balancing share it. Pure. It compares
/// wall clock times, so no safety rule may depend on it.
/// </summary>
internal static class FailureHistory
{
    /// <summary>The number of consecutive failures that open an incident.</summary>
    public const int FailuresPerIncident = 3;

    /// <summary>A service that ran for longer than this did not simply repeat its predecessor's failure.</summary>
    public static readonly TimeSpan ShortTerm = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan MinTimeToLast = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the open incident, or null. Three consecutive failures open one if the last two ended short terms. Short terms that ended
    /// otherwise are skipped. Only a term that lasts ends the incident.
    /// </summary>
    /// <param name="election">The election.</param>
    /// <param name="now">The wall clock time.</param>
    /// <param name="earlier">The caller's previous result, which preserves an incident whose start has left the history.</param>
    public static FailureIncident? FindIncident(ElectionState election, DateTimeOffset now, FailureIncident? earlier = null)
    {
        var running = election.IsVacant ? TimeSpan.Zero : now - election.Since;
        if (running >= 2 * ShortTerm)
        {
            return null;
        }

        var incident = Replay(election, earlier);
        return running < incident?.TimeToLast ? incident : null;
    }

    /// <summary>
    /// Returns the member's latest term in the unbroken run of service failures that caused the current vacancy, or 0. Uses no times.
    /// </summary>
    public static long LastFailedTermOf(ElectionState election, string member)
    {
        if (election is not { IsVacant: true, Cause: VacancyCause.ServiceFailed })
        {
            return 0;
        }

        for (var index = election.History.Length - 1; index >= 0 && EndedTerm.At(election, index).IsServiceFailure; index--)
        {
            if (election.History[index].Leader.Member == member)
            {
                return election.History[index].Term;
            }
        }

        return 0;
    }

    /// <summary>Returns the incident that was open when the last term ended, or null.</summary>
    private static FailureIncident? Replay(ElectionState election, FailureIncident? earlier)
    {
        // A complete history needs no earlier result, which could be of a removed election with the same name.
        var isStartKnown = election.History.Length < ElectionState.HistoryLength;
        var incident = isStartKnown ? null : earlier;
        var knownThrough = incident?.LastFailure.Term ?? 0;
        var failures = 0;
        EndedTerm previous = default;
        for (var index = 0; index < EndedTerm.CountIn(election); index++)
        {
            var term = EndedTerm.At(election, index);
            var hasLasted = term.Term > knownThrough && term.Duration >= incident?.TimeToLast;
            if (hasLasted)
            {
                incident = null;
                isStartKnown = true;
            }

            if (!term.IsShort || (hasLasted && !term.IsFailure))
            {
                failures = 0;
                isStartKnown = true;
            }

            if (!term.IsFailure)
            {
                continue;
            }

            failures++;
            if (term.Term > knownThrough && failures >= FailuresPerIncident)
            {
                incident = new FailureIncident(incident?.OpenedBy ?? term, term, TimeToLast(previous, term))
                {
                    IsStartKnown = incident?.IsStartKnown ?? isStartKnown,
                };
            }

            previous = term;
        }

        if (incident is null || previous.Term <= knownThrough)
        {
            return incident;
        }

        return incident with { LastFailure = previous, LastServiceFailure = FindLastServiceFailure(election) };
    }

    private static EndedTerm? FindLastServiceFailure(ElectionState election)
    {
        var crashes = 0;
        for (var index = EndedTerm.CountIn(election) - 1; index >= 0 && crashes < FailuresPerIncident; index--)
        {
            var term = EndedTerm.At(election, index);
            if (term.IsServiceFailure)
            {
                return term;
            }

            crashes += term.IsFailure ? 1 : 0;
        }

        return null;
    }

    /// <summary>A term has lasted after twice the longer of the last two failed terms. Only short ones count.</summary>
    private static TimeSpan TimeToLast(params ReadOnlySpan<EndedTerm> lastTwo)
    {
        var time = MinTimeToLast;
        foreach (var term in lastTwo)
        {
            if (term is { IsFailure: true, IsShort: true } && 2 * term.Duration > time)
            {
                time = 2 * term.Duration;
            }
        }

        return time;
    }
}
