namespace Failover.Elections;

/// <summary>
/// Reads from an election's history whether it keeps losing its leader. A loss need not be the fault of the work, so it affects only a
/// notification, unlike a failure in <see cref="FailureHistory"/>. Pure.
/// </summary>
internal static class LeaderLosses
{
    /// <summary>Twice the failures of an incident, because one network fault or deployment can end several terms.</summary>
    private const int LossesPerIncident = 6;

    /// <summary>Returns the latest loss if the current run of short terms has enough losses for an incident, and otherwise null.</summary>
    /// <param name="election">The election.</param>
    /// <param name="now">The wall clock time.</param>
    /// <param name="earlier">The caller's previous result, which preserves an incident whose losses have left the history.</param>
    public static EndedTerm? FindRepeated(ElectionState election, DateTimeOffset now, EndedTerm? earlier)
    {
        if (!election.IsVacant && HasLasted(election.Since, now))
        {
            return null;
        }

        EndedTerm? latest = null;
        var losses = 0;
        for (var index = EndedTerm.CountIn(election) - 1; index >= 0; index--)
        {
            var term = EndedTerm.At(election, index);
            if (HasLasted(term.BeganAt, term.EndedAt))
            {
                return null;
            }

            if (term.EndCause is VacancyCause.LeaseExpired or VacancyCause.SessionReplaced or VacancyCause.Unhealthy)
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
        if (earlier is null || election.History.Length < ElectionState.HistoryLength)
        {
            return null;
        }

        return latest ?? earlier;
    }

    /// <summary>If the coordinator's clock was set back, a term must not stay short until the clock has caught up.</summary>
    private static bool HasLasted(DateTimeOffset beganAt, DateTimeOffset until) => (until - beganAt).Duration() >= FailureHistory.ShortTerm;
}
