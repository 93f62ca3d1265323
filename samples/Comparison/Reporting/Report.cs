using Comparison.Faults;
using Comparison.Modes;
using Comparison.Scripting;

namespace Comparison.Reporting;

/// <summary>The content of a report.</summary>
internal sealed record Report(
    ScenarioFile Script, IReadOnlyList<PromotionMode> Modes, int Seed, string Machine, IReadOnlyList<ScenarioOutcome> Outcomes)
{
    /// <summary>The command that reproduces the report, or null.</summary>
    public string? Command { get; init; }

    /// <summary>Scenarios that could not be measured, with the reason.</summary>
    public IReadOnlyList<string> NotMeasured { get; init; } = [];

    /// <summary>The range of reaction times in the plot, in seconds.</summary>
    public const double FromSeconds = 1;

    public const double ToSeconds = 4 * 3600;

    /// <summary>The reaction time that the year assumes at first. Unlike a class, an operator on call does not watch the screen.</summary>
    public const double ReactionSeconds = 5 * 60;

    public const string DelayTitle = "Automatic after a delay";

    public const string CrashAssumption =
        "The projection assumes that a crashed leader stays down, so a restart never shortens the wait for an operator.";

    public YearlyProjection Year => new(Outcomes, Script.Year);

    /// <summary>One yearly projection per freeze duration. The first uses the script's assumptions.</summary>
    public IReadOnlyList<FreezeChoice> FreezeChoices => FreezeChoice.Of(Outcomes, Script.Year);

    /// <summary>The reaction times at which the better mode changes between automatic and approval.</summary>
    public IReadOnlyList<Crossover> Crossovers =>
        Modes.Contains(PromotionMode.Automatic) && Modes.Contains(PromotionMode.Approval)
            ? Year.Crossovers(PromotionMode.Automatic.Key, PromotionMode.Approval.Key, FromSeconds, ToSeconds)
            : [];

    /// <summary>The violated invariants, or empty if there are none.</summary>
    public IEnumerable<string> Violations => Outcomes.SelectMany(outcome => outcome.Modes.SelectMany(mode => Problems(outcome, mode)));

    /// <summary>The reasons to distrust the figures, or empty if there are none.</summary>
    public IEnumerable<string> Warnings => Outcomes.Where(IsDisturbed)
        .Select(outcome => $"“{outcome.Name}” was disturbed: a cluster had no leader for longer than the fault explains.")
        .Prepend(Busy())
        .Concat(LowerBounds())
        .Concat(NotMeasured)
        .OfType<string>();

    /// <summary>Returns reaction times that divide the plot's logarithmic axis into equal steps.</summary>
    public static double[] SampleReactions(int steps) =>
        [.. Enumerable.Range(0, steps + 1).Select(i => FromSeconds * Math.Pow(ToSeconds / FromSeconds, i / (double)steps))];

    public string Title(string mode) => Modes.Single(found => found.Key == mode).Title;

    /// <summary>Returns the summary. It names no winner, because that depends on the cost of a false promotion.</summary>
    public string Verdict()
    {
        if (Outcomes.All(outcome => outcome.PerYear == 0))
        {
            return "No fault has a yearly rate, so there is no yearly projection.";
        }

        var automatic = Year.Of(PromotionMode.Automatic.Key, ReactionSeconds);
        var approval = Year.Of(PromotionMode.Approval.Key, ReactionSeconds);
        var delayed = Year.AfterDelay();
        return $"{BreakEven()} Yearly downtime: {Words.Number(automatic.DowntimeMinutes)} minutes with automatic, " +
            $"{Words.Number(approval.DowntimeMinutes)} with operator-approved, {Words.Number(delayed.DowntimeMinutes)} with automatic " +
            $"after {Words.Time(Script.Year.DelaySeconds)}; " +
            FormattableString.Invariant(
                $"false promotions: {automatic.FalsePromotions:0.#}, {approval.FalsePromotions:0.#} and {delayed.FalsePromotions:0.#}. ") +
            "The simulated operator ignores the evidence and avoids a false promotion only by being late, which a delay does as well.";
    }

    /// <summary>Describes the minimum cost of a false promotion at which approval pays off.</summary>
    private string BreakEven()
    {
        var who = $"With an operator reaction time of {Words.Time(ReactionSeconds)}";
        return Year.BreakEvenSeconds(PromotionMode.Automatic.Key, PromotionMode.Approval.Key, ReactionSeconds) switch
        {
            null => $"{who}, approval prevents no false promotions here, so automatic is better at any cost.",
            <= 0 => $"{who}, approval pays off at any cost, because it causes fewer false promotions and no more downtime.",
            { } seconds => $"{who}, approval pays off if a false promotion costs more than {Words.Time(seconds)} of lost service.",
        };
    }

    /// <summary>Returns a warning if the machine was busy enough to affect the figures, or null.</summary>
    public string? Busy()
    {
        const double Noticeable = 0.5;
        string[] late =
        [
            .. Outcomes
                .Select(outcome => (outcome.Name, Seconds: outcome.Modes.Max(mode => mode.MostLateSeconds)))
                .Where(outcome => outcome.Seconds >= Noticeable)
                .Select(outcome => $"{Words.Number(outcome.Seconds)} s in “{outcome.Name}”"),
        ];
        return late.Length == 0
            ? null
            : $"The machine was overloaded, which affects the figures: timers were late by up to {string.Join(", ", late)}. " +
                "Do not run other workloads during the script.";
    }

    /// <summary>Explains how the lost minutes are calculated.</summary>
    public string WhatIsLost() =>
        "The loss is the time without a leader plus a cost for each false promotion, which replaces a leader that was alive " +
        $"and back within {Words.Time(Script.Year.FalseWithinSeconds)}. This program cannot measure that cost, which includes " +
        "cold caches, repeated work and investigation. Use your own estimate; the table of the yearly projection assumes " +
        $"{Words.Time(Script.Year.MinutesPerFalsePromotion * 60)}. Automatic after a delay is the approval policy with " +
        $"OnRequestTimeout=Promote, so it is computed from the measurements of that cluster. {CrashAssumption}";

    /// <summary>
    /// The projection ends a vacancy with a request by the operator's approval, wherever the observation ended. Without a request, it has
    /// only the part that was observed.
    /// </summary>
    private IEnumerable<string> LowerBounds() =>
        from outcome in Outcomes
        from mode in outcome.Modes
        where outcome.PerYear > 0 && mode.Vacancies.Any(vacancy => vacancy is { End: VacancyEnd.Open, AskedAfterSeconds: null })
        select $"{Title(mode.Mode)}: the yearly downtime is a lower bound, because “{outcome.Name}” ended without a leader or a " +
            "promotion request. Raise its observeSeconds.";

    private static bool IsDisturbed(ScenarioOutcome outcome) =>
        FaultCatalog.All.FirstOrDefault(fault => fault.Key == outcome.Fault) is { } fault
        && outcome.Modes.Any(mode => fault.IsDisturbed(mode.Mode, mode.WithoutLeaderSeconds));

    private static IEnumerable<string> Problems(ScenarioOutcome outcome, ModeOutcome mode)
    {
        foreach (var violation in mode.Violations)
        {
            yield return $"{outcome.Name}, {mode.Mode}: {violation}";
        }

        if (mode.TasksLost > 0)
        {
            yield return $"{outcome.Name}, {mode.Mode}: {mode.TasksLost} acknowledged tasks have no result.";
        }

        if (mode.RecordedTwice > 0)
        {
            yield return $"{outcome.Name}, {mode.Mode}: {mode.RecordedTwice} results were recorded twice.";
        }
    }
}
