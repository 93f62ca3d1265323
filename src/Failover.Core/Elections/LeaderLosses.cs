namespace Failover.Elections;

/// <summary>
/// Reads from an election's history whether it keeps losing its leader. A loss need not be the fault of the work, so it is only
/// reported, whereas a failure in <see cref="FailureHistory"/> also affects ranking and balancing. Pure.
/// </summary>
internal static class LeaderLosses
{
    /// <summary>Twice the failures of an incident, because one network fault or deployment can end several terms.</summary>
    private const int LossesPerIncident = 6;

    /// <summary>All elections share one incident, which an application that was switched off would otherwise keep open forever.</summary>
    private static readonly TimeSpan LongVacancy = TimeSpan.FromHours(1);

    /// <summary>Returns the latest loss if the current run of short terms has enough losses for an incident, and otherwise null.</summary>
    /// <param name="election">The election.</param>
    /// <param name="now">The wall clock time.</param>
    /// <param name="earlier">The caller's previous result, which preserves an incident whose losses have left the history.</param>
    public static EndedTerm? FindRepeated(ElectionState election, DateTimeOffset now, EndedTerm? earlier)
    {
        // If the coordinator's clock was set back, a term must not stay short until the clock has caught up.
        var age = (now - election.Since).Duration();
        if (age >= (election.IsVacant ? LongVacancy : FailureHistory.ShortTerm))
        {
            return null;
        }

        // Every status examines every election, and reading the causes is much cheaper than measuring the terms.
        if (earlier is null && !IsLoss(election.Cause) && !election.History.Any(record => IsLoss(record.Cause)))
        {
            return null;
        }

        EndedTerm? latest = null;
        var losses = 0;
        for (var index = EndedTerm.CountIn(election) - 1; index >= 0; index--)
        {
            var term = EndedTerm.At(election, index);
            if (term.Duration.Duration() >= FailureHistory.ShortTerm || FollowsLongVacancy(election, index + 1))
            {
                return null;
            }

            if (IsLoss(term.EndCause))
            {
                latest ??= term;
                losses++;
            }

            if (losses == LossesPerIncident)
            {
                return latest;
            }
        }

        // A complete history needs no earlier result, which could be of a removed election with the same name.
        if (earlier is null || election.History.Length < ElectionState.HistoryLength || FollowsLongVacancy(election, 0))
        {
            return null;
        }

        return latest ?? earlier;
    }

    private static bool IsLoss(VacancyCause cause) =>
        cause is VacancyCause.LeaseExpired or VacancyCause.SessionReplaced or VacancyCause.Unhealthy;

    private static bool FollowsLongVacancy(ElectionState election, int index) =>
        index < election.History.Length && election.History[index].VacantMs >= LongVacancy.TotalMilliseconds;
}
