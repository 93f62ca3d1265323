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

    /// <summary>The limit for the incident of an ordinary election, whose service may be a job on an hourly timer.</summary>
    public static readonly TimeSpan SlowJobTerm = TimeSpan.FromMinutes(90);

    private static readonly TimeSpan MinTimeToLast = TimeSpan.FromMinutes(1);

    /// <summary>How long balancing avoids a member after its service has failed.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Returns the open incident, or null. Three consecutive failures open one, unless a brief outage explains them; see
    /// <see cref="FailureStreak"/>. Only a term that lasts ends the incident.
    /// </summary>
    /// <param name="election">The election.</param>
    /// <param name="now">The wall clock time.</param>
    /// <param name="limit">A term that runs this long before its service fails does not repeat the preceding failure.</param>
    /// <param name="earlier">The caller's previous result, which preserves an incident whose start has left the history.</param>
    public static FailureIncident? FindIncident(ElectionState election, DateTimeOffset now, TimeSpan limit, FailureIncident? earlier)
    {
        var running = election.IsVacant ? TimeSpan.Zero : now - election.Since;
        if (running >= 2 * limit)
        {
            return null;
        }

        return CloseIfLasted(Replay(election, limit, earlier), running);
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

    /// <summary>Whether the current term follows a service failure, and has not lasted yet.</summary>
    public static bool IsUnproven(ElectionState election, DateTimeOffset now) =>
        election is { IsVacant: false, Cause: VacancyCause.ServiceFailed, History.Length: > 1 }
        && AgeOf(election.Since, now) < TimeToLastAfter(election, election.History.Length - 2);

    /// <summary>
    /// Returns the recent service failures. One that ended its member's latest term is probably that member's fault if a later term has
    /// lasted, or if the service ran until it was handed over to that member. Work that keeps failing everywhere meets neither condition.
    /// </summary>
    public static IReadOnlyList<RecentFailure> FindRecentFailures(ElectionState election, DateTimeOffset now)
    {
        var age = AgeOf(election.Since, now);
        if (age >= RetryDelay)
        {
            return [];
        }

        List<RecentFailure>? failures = null;
        var longestLater = election.IsVacant ? TimeSpan.Zero : age;
        var hasLasted = false;
        for (var index = EndedTerm.CountIn(election) - 1; index >= 0; index--)
        {
            var term = EndedTerm.At(election, index);
            if (AgeOf(term.EndedAt, now) >= RetryDelay)
            {
                break;
            }

            if (!term.IsServiceFailure)
            {
                longestLater = term.Duration > longestLater ? term.Duration : longestLater;
                continue;
            }

            // A term is measured only against the failures directly before it.
            hasLasted |= longestLater >= TimeToLastAfter(election, index);
            longestLater = TimeSpan.Zero;
            var failedAfterHandover = term.IsShort && election.History[index].Cause == VacancyCause.HandedOver;
            var isMembersFault = (hasLasted || failedAfterHandover) && !HasLedAgain(election, index);
            failures ??= [];
            failures.Add(new RecentFailure(election.History[index].Leader, isMembersFault));
        }

        return failures is null ? Array.Empty<RecentFailure>() : failures;
    }

    /// <summary>A term has lasted after twice the longer of the last two failed terms. Only those below the limit count.</summary>
    public static TimeSpan TimeToLast(TimeSpan limit, params ReadOnlySpan<EndedTerm> lastTwo)
    {
        var time = MinTimeToLast;
        foreach (var term in lastTwo)
        {
            if (term.IsFailure && term.Duration < limit && 2 * term.Duration > time)
            {
                time = 2 * term.Duration;
            }
        }

        return time;
    }

    /// <summary>A time far in the future counts as old, so that a wrong wall clock cannot suspend balancing for long.</summary>
    private static TimeSpan AgeOf(DateTimeOffset time, DateTimeOffset now) => (now - time).Duration();

    private static bool HasLedAgain(ElectionState election, int index) =>
        election.History.Skip(index + 1).Any(later => later.Leader.Member == election.History[index].Leader.Member);

    private static TimeSpan TimeToLastAfter(ElectionState election, int index) =>
        TimeToLast(ShortTerm, EndedTerm.At(election, Math.Max(0, index - 1)), EndedTerm.At(election, index));

    /// <summary>Returns the incident that was open when the last term ended, or null.</summary>
    private static FailureIncident? Replay(ElectionState election, TimeSpan limit, FailureIncident? earlier)
    {
        // A complete history needs no earlier result, which could be of a removed election with the same name.
        var incident = IsFull(election) ? earlier : null;
        var knownThrough = incident?.LastFailure.Term ?? 0;
        var streak = new FailureStreak(limit);
        for (var index = 0; index < EndedTerm.CountIn(election); index++)
        {
            var term = EndedTerm.At(election, index);
            streak.Add(term);
            if (term.Term > knownThrough)
            {
                incident = CloseIfLasted(incident, term.Duration);
                incident = term.IsFailure ? AddFailure(incident, term, streak, election) : incident;
            }
        }

        return incident?.LastFailure.Term > knownThrough
            ? incident with { LastServiceFailure = FindLastServiceFailure(election) }
            : incident;
    }

    private static bool IsFull(ElectionState election) => election.History.Length >= ElectionState.HistoryLength;

    private static FailureIncident? CloseIfLasted(FailureIncident? incident, TimeSpan duration) =>
        duration < incident?.TimeToLast ? incident : null;

    /// <summary>Returns the incident that the streak's latest failure opens or continues, or null.</summary>
    private static FailureIncident? AddFailure(FailureIncident? incident, EndedTerm failure, FailureStreak streak, ElectionState election)
    {
        // Without a quarantine, the whole history of a lasting failure can be shorter than a brief outage.
        var fillsHistory = IsFull(election) && streak.Onset.Term == election.History[0].Term;
        if (streak.IsRepeated && (incident is not null || !streak.IsBrief || fillsHistory))
        {
            return new FailureIncident(failure, streak.TimeToLast);
        }

        return incident is null ? null : incident with { LastFailure = failure };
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
}
