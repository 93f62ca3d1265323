using Comparison.Faults;
using Comparison.Modes;
using Comparison.Scripting;

namespace Comparison.Reporting;

/// <summary>
/// Projects the measured scenarios onto a year. The system's share of each vacancy is kept as measured, and the operator's share is
/// replaced by the given reaction time.
/// </summary>
/// <remarks>
/// A vacancy that waited for an operator lasts for the request, the reaction and the promotion. It ends earlier if the old leader was
/// measured to return first, unless it had crashed. A promotion is false if the old leader would have returned within the configured
/// window. If the observation ended while the request was open, the observed time is not used.
/// </remarks>
internal sealed class YearlyProjection(IReadOnlyList<ScenarioOutcome> outcomes, YearSettings year)
{
    /// <summary>Projects a mode whose operator has the given reaction time, day and night.</summary>
    public YearFigures Of(string mode, double reactionSeconds) => Of(mode, reactionSeconds, year.NightShare, reactionSeconds);

    /// <summary>Projects a mode without on-call staff, so that faults at night wait until the morning.</summary>
    public YearFigures WithoutNightShift(string mode, double reactionSeconds) => Of(mode, reactionSeconds, 0, year.MorningMinutes * 60);

    /// <summary>Projects automatic promotion after a delay, which is the approval policy with a timer in place of the operator.</summary>
    public YearFigures AfterDelay() => Of(PromotionMode.Approval.Key, year.DelaySeconds, 0, year.DelaySeconds);

    /// <summary>
    /// Returns the reaction times, in seconds, at which the mode with fewer lost minutes changes, each with the better mode above it.
    /// </summary>
    public IReadOnlyList<Crossover> Crossovers(string one, string other, double fromSeconds, double toSeconds)
    {
        const int Steps = 2_000;
        List<Crossover> found = [];
        double? before = null;
        for (var i = 0; i <= Steps; i++)
        {
            var reaction = fromSeconds * Math.Pow(toSeconds / fromSeconds, i / (double)Steps);
            var difference = Of(one, reaction).LossMinutes - Of(other, reaction).LossMinutes;
            if (before is { } last && Math.Sign(last) != Math.Sign(difference) && difference != 0)
            {
                found.Add(new Crossover(reaction, difference < 0 ? one : other));
            }

            before = difference == 0 ? before : difference;
        }

        return found;
    }

    /// <summary>
    /// Returns the cost of a false promotion, in seconds of lost service, at which both modes lose the same. Returns null if the slower
    /// mode avoids no false promotions. The result does not depend on the assumed cost.
    /// </summary>
    public double? BreakEvenSeconds(string quicker, string slower, double reactionSeconds)
    {
        const double Epsilon = 1e-9;
        var (one, other) = (Of(quicker, reactionSeconds), Of(slower, reactionSeconds));
        var avoided = one.FalsePromotions - other.FalsePromotions;
        return avoided < Epsilon ? null : (other.DowntimeMinutes - one.DowntimeMinutes) * 60 / avoided;
    }

    private YearFigures Of(string mode, double reactionSeconds, double pagedShare, double nightReactionSeconds)
    {
        double downtime = 0, falsePromotions = 0, pages = 0;
        var deciding = DecidingSeconds(mode);
        foreach (var outcome in outcomes.Where(outcome => outcome.PerYear > 0))
        {
            var staysDown = outcome.Fault == FaultCatalog.Of(FaultKind.KillLeader).Key;
            foreach (var vacancy in outcome.Modes.Single(found => found.Mode == mode).Vacancies)
            {
                var byDay = Expect(vacancy, staysDown, deciding, reactionSeconds);
                var byNight = Expect(vacancy, staysDown, deciding, nightReactionSeconds);
                downtime += outcome.PerYear * (((1 - year.NightShare) * byDay.Seconds) + (year.NightShare * byNight.Seconds));
                falsePromotions += outcome.PerYear * (((1 - year.NightShare) * byDay.False) + (year.NightShare * byNight.False));
                pages += vacancy.AskedAfterSeconds is null ? 0 : outcome.PerYear * pagedShare;
            }
        }

        var minutes = downtime / 60;
        return new YearFigures(minutes, falsePromotions, pages, minutes + (falsePromotions * year.MinutesPerFalsePromotion));
    }

    /// <summary>Estimates a measured vacancy's duration and false promotions for a different reaction time.</summary>
    private (double Seconds, double False) Expect(VacancyFigure vacancy, bool staysDown, double decidingSeconds, double reactionSeconds)
    {
        if (vacancy.AskedAfterSeconds is not { } requestedAfter)
        {
            return (vacancy.Seconds, vacancy.IsFalse ? 1 : 0);
        }

        var approved =
            (vacancy.End == VacancyEnd.Approved ? vacancy.Seconds - vacancy.OperatorSeconds : requestedAfter + decidingSeconds)
                + reactionSeconds;
        if (staysDown)
        {
            return (approved, 0);
        }

        var back = vacancy.End == VacancyEnd.Returned ? vacancy.Seconds : vacancy.OldLeaderBackAfterSeconds;
        return back switch
        {
            null => (approved, 0),
            { } returned when approved >= returned => (returned, 0),
            { } returned => (approved, returned <= year.FalseWithinSeconds ? 1 : 0),
        };
    }

    /// <summary>The mean time from an approval to the new leader's first act in this mode, or 0 if there were no approvals.</summary>
    private double DecidingSeconds(string mode) => outcomes
        .SelectMany(outcome => outcome.Modes.Single(found => found.Mode == mode).Vacancies)
        .Where(vacancy => vacancy is { End: VacancyEnd.Approved, AskedAfterSeconds: not null })
        .Select(vacancy => vacancy.Seconds - vacancy.OperatorSeconds - vacancy.AskedAfterSeconds!.Value)
        .DefaultIfEmpty(0)
        .Average();
}
