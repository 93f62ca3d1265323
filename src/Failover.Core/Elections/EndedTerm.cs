namespace Failover.Elections;

/// <summary>A term and how it ended, which the history stores with the following term. The times are wall clock times.</summary>
internal readonly record struct EndedTerm(long Term, string Member, DateTimeOffset BeganAt, DateTimeOffset EndedAt, VacancyCause EndCause)
{
    public TimeSpan Duration => EndedAt - BeganAt;

    public bool IsShort => Duration < FailureHistory.ShortTerm;

    public bool IsServiceFailure => EndCause == VacancyCause.ServiceFailed;

    public bool IsFailure => EndCause is VacancyCause.ServiceFailed or VacancyCause.CrashConfirmed;

    /// <summary>How many terms of the election's history have ended.</summary>
    public static int CountIn(ElectionState election) => election.History.Length - (election.IsVacant ? 0 : 1);

    /// <summary>Returns the term at an index of the history, which must be below <see cref="CountIn"/>.</summary>
    public static EndedTerm At(ElectionState election, int index)
    {
        var record = election.History[index];
        if (index == election.History.Length - 1)
        {
            return new EndedTerm(record.Term, record.Leader.Member, record.At, election.Since, election.Cause);
        }

        // A planned entry has no time yet, so rounding could put the result before the earliest date.
        var next = election.History[index + 1];
        var ticks = next.At.UtcTicks - (long)Math.Round(next.VacantMs * TimeSpan.TicksPerMillisecond);
        var endedAt = new DateTimeOffset(Math.Clamp(ticks, 0, DateTimeOffset.MaxValue.UtcTicks), TimeSpan.Zero);
        return new EndedTerm(record.Term, record.Leader.Member, record.At, endedAt, next.Cause);
    }
}
