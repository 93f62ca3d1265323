using System.Text.Json.Serialization;
using Comparison.Columns;
using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The outcome of a vacancy with one or more promotion requests.</summary>
/// <param name="Began">The start of the vacancy, in nanoseconds.</param>
/// <param name="Member">The resulting leader, or null while there is none.</param>
/// <param name="OldLeader">The previous leader.</param>
/// <param name="IsReturn">Whether the old leader returned before another member was promoted.</param>
/// <param name="IsFalse">Whether the promotion was false, because the old leader returned soon afterwards.</param>
/// <param name="Rejections">Who rejected which candidates, or null.</param>
internal sealed record Outcome(
    [property: JsonIgnore] long Began, string? Member, string OldLeader, bool IsReturn, bool IsFalse, string? Rejections)
{
    /// <summary>Returns the outcome of the last closed request's vacancy, or null if that request preceded the experiment.</summary>
    public static Outcome? Of(Column column, Experiment experiment, long now)
    {
        if (column.State.LastRequest is not { } last
            || last.SeenAt < experiment.Began
            || column.Ledger.Vacancies(experiment.Began, now).LastOrDefault(vacancy => vacancy.Began <= last.SeenAt) is not { } vacancy)
        {
            return null;
        }

        return new Outcome(
            vacancy.Began,
            vacancy.After?.Instance.Member,
            vacancy.Before.Instance.Member,
            vacancy is { After: not null, ByAnother: false },
            experiment.AtFullDuration(vacancy).IsFalse(ExperimentFigures.FalseWithinSeconds),
            column.Rejections.Describe(vacancy.Began, vacancy.Until));
    }
}
