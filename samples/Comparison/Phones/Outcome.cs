using Comparison.Columns;
using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The outcome of a promotion request.</summary>
/// <param name="Request">The request's number.</param>
/// <param name="Member">The resulting leader, or null while there is none.</param>
/// <param name="OldLeader">The previous leader.</param>
/// <param name="IsReturn">Whether the old leader returned before another member was promoted.</param>
/// <param name="IsFalse">Whether the promotion was false, because the old leader returned soon afterwards.</param>
internal sealed record Outcome(long Request, string? Member, string OldLeader, bool IsReturn, bool IsFalse)
{
    /// <summary>Returns the outcome of the last closed request, or null if it was opened before a time in nanoseconds.</summary>
    public static Outcome? Of(Column column, long since, long now)
    {
        if (column.State.LastRequest is not { } last
            || last.SeenAt < since
            || column.Ledger.Vacancies(since, now).LastOrDefault(vacancy => vacancy.Began <= last.SeenAt) is not { } vacancy)
        {
            return null;
        }

        return new Outcome(
            last.Number,
            vacancy.After?.Instance.Member,
            vacancy.Before.Instance.Member,
            vacancy is { After: not null, ByAnother: false },
            vacancy.IsFalse(ExperimentFigures.FalseWithinSeconds));
    }
}
