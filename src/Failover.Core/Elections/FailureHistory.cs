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

    /// <summary>How long balancing avoids a member after its service has failed.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(10);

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

    /// <summary>Whether the current term follows a service failure, and has not lasted yet.</summary>
    public static bool IsUnproven(ElectionState election, DateTimeOffset now) =>
        election is { IsVacant: false, Cause: VacancyCause.ServiceFailed, History.Length: > 1 }
        && AgeOf(election.Since, now) < TimeToLastAfter(election, election.History.Length - 2);

    /// <summary>
    /// Returns the members whose latest term ended in a recent service failure that is probably their own, because a later term has lasted
    /// or because the service ran until it was handed over to them. Work that keeps failing everywhere meets neither condition.
    /// </summary>
    public static IReadOnlyList<string> FindFailedMembers(ElectionState election, DateTimeOffset now)
    {
        var age = AgeOf(election.Since, now);
        if (age >= RetryDelay)
        {
            return [];
        }

        List<string>? members = null;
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
            if ((hasLasted || failedAfterHandover) && !HasLedAgain(election, index))
            {
                members ??= [];
                members.Add(term.Member);
            }
        }

        return members is null ? Array.Empty<string>() : members;
    }

    /// <summary>A time far in the future counts as old, so that a wrong wall clock cannot suspend balancing for long.</summary>
    private static TimeSpan AgeOf(DateTimeOffset time, DateTimeOffset now) => (now - time).Duration();

    private static bool HasLedAgain(ElectionState election, int index) =>
        election.History.Skip(index + 1).Any(later => later.Leader.Member == election.History[index].Leader.Member);

    private static TimeSpan TimeToLastAfter(ElectionState election, int index) =>
        TimeToLast(EndedTerm.At(election, Math.Max(0, index - 1)), EndedTerm.At(election, index));

    /// <summary>Returns the incident that was open when the last term ended, or null.</summary>
    private static FailureIncident? Replay(ElectionState election, FailureIncident? earlier)
    {
        // A complete history needs no earlier result, which could be of a removed election with the same name.
        var incident = election.History.Length < ElectionState.HistoryLength ? null : earlier;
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
            }

            if (!term.IsShort || (hasLasted && !term.IsFailure))
            {
                failures = 0;
            }

            if (!term.IsFailure)
            {
                continue;
            }

            failures++;
            if (term.Term > knownThrough && failures >= FailuresPerIncident)
            {
                incident = new FailureIncident(term, TimeToLast(previous, term));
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
