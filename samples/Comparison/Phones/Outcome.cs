using Comparison.Columns;
using Comparison.Experiments;
using TaskDispatch.Records;

namespace Comparison.Phones;

/// <summary>The outcome of the last promotion request, with one phone's vote on it.</summary>
/// <param name="Member">The resulting leader, or null while there is none.</param>
/// <param name="AfterSeconds">The time from the request to the end of the vacancy.</param>
/// <param name="OldLeader">The previous leader.</param>
/// <param name="IsReturn">Whether the old leader returned before another member was promoted.</param>
/// <param name="IsFalse">Whether the promotion was false, because the old leader returned soon afterwards.</param>
/// <param name="Own">The phone's vote, or null.</param>
internal sealed record Outcome(string? Member, double AfterSeconds, string OldLeader, bool IsReturn, bool IsFalse, Vote? Own)
{
    /// <summary>Returns null until the first request has been closed.</summary>
    public static Outcome? Of(Column column, Classroom classroom, string phone)
    {
        if (column.State.LastRequest is not { } last
            || column.Ledger.Vacancies(0, BootClock.NowNanoseconds)
                .LastOrDefault(vacancy => vacancy.Began <= last.SeenAt) is not { } vacancy)
        {
            return null;
        }

        return new Outcome(
            vacancy.After?.Instance.Member,
            Math.Max(0, (vacancy.Until - last.SeenAt) / 1e9),
            vacancy.Before.Instance.Member,
            vacancy is { After: not null, ByAnother: false },
            vacancy.IsFalse(ExperimentFigures.FalseWithinSeconds),
            classroom.Own(column.Mode.Key, last.Number, phone));
    }
}
