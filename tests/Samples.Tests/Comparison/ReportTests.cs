using System.Globalization;
using System.Text.RegularExpressions;
using Comparison;
using Comparison.Modes;
using Comparison.Reporting;
using Comparison.Scripting;
using Comparison.Serving;

namespace Samples.Tests.Comparison;

/// <summary>What a reader of the report sees, on figures that can be checked by hand.</summary>
public sealed partial class ReportTests
{
    private static readonly YearSettings Year = new(NightShare: 0.25, MorningMinutes: 120, FalseWithinSeconds: 30, MinutesPerFalsePromotion: 10, ReactionMinutes: [1, 60]);

    /// <summary>A freeze of 5 s: automatic was false after 2 s; under approval the old leader came back. And a crash.</summary>
    private static readonly Report Report = new(
        new ScenarioFile(new global::Comparison.Columns.Workload(10, 100), new OperatorSettings(7, 0), Year, []),
        PromotionMode.All,
        Seed: 1,
        "A machine.",
        [
            Outcomes.Of("Crash", 60, new VacancyFigure(VacancyEnd.Automatic, 0.5), new VacancyFigure(VacancyEnd.Approved, 6.5) { AskedAfterSeconds = 0.2, OperatorSeconds = 6 }),
            Outcomes.Of("Freeze", 120, new VacancyFigure(VacancyEnd.Automatic, 2) { IsFalse = true, OldLeaderBackAfterSeconds = 5 }, new VacancyFigure(VacancyEnd.Returned, 5) { AskedAfterSeconds = 2 }),
        ]);

    [Fact]
    public void The_verdict_begins_with_the_price_at_which_approval_pays()
    {
        // Automatic: 60 x 0.5 s + 120 x 2 s = 4.5 min, and 120 mistakes. Approval: 60 x 300.5 s + 120 x 5 s = 310.5 min.
        // 306 min / 120 = 2.55 min.
        Assert.Equal(
            "With an operator reaction time of 5 min, approval pays off if a false promotion costs more than 2.6 min of lost service. " +
            "Yearly downtime: 4.50 minutes with automatic, 310 with operator-approved, 25.5 with automatic after 15 s; " +
            "false promotions: 120, 0 and 0. " +
            "The simulated operator ignores the evidence and avoids a false promotion only by being late, which a delay does as well.",
            Report.Verdict());
        Assert.StartsWith("The loss is the time without a leader plus a cost for each false promotion, which replaces a leader that was alive and back within 30 s.", Report.WhatIsLost(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_operator_avoids_nothing_if_all_faults_are_crashes()
    {
        var crashes = Report with { Outcomes = [Report.Outcomes[0]] };

        Assert.StartsWith(
            "With an operator reaction time of 5 min, approval prevents no false promotions here, so automatic is better at any cost.",
            crashes.Verdict(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_sample_report_has_every_scenario_and_the_current_first_screen()
    {
        var sample = PageFiles.Read("report/finished.html").ReplaceLineEndings();
        var script = ScenarioReader.Read(CommandLine.Parse(["--script"]).Script!);

        Assert.All(script.Scenarios, scenario => Assert.Contains($"<tr><td>{scenario.Name}</td>", sample, StringComparison.Ordinal));
        Assert.Contains(YearControls.Ask(Report with { Script = script }).ReplaceLineEndings(), sample, StringComparison.Ordinal);
        Assert.Contains(PageFiles.Read("report/year.js").ReplaceLineEndings(), sample, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("(?s)<style>.*?</style>")]
    [InlineData("<p class=\"legend\">.*?</p>")]
    [InlineData("<div class=\"scroll\".*?>")]
    public void The_sample_report_has_the_current_styles_legends_and_table_regions(string pattern)
    {
        var current = Find(HtmlReport.Write(Report));

        Assert.NotEmpty(current);
        Assert.Equal(current, Find(PageFiles.Read("report/finished.html")));

        string[] Find(string html) => [.. Regex.Matches(html.ReplaceLineEndings(), pattern).Select(match => match.Value)];
    }

    [Fact]
    public void No_report_claims_that_its_figures_come_from_the_current_run()
    {
        string[] pages = [HtmlReport.Write(Report), PageFiles.Read("report/finished.html")];
        var markdown = MarkdownReport.Write(Report);

        Assert.All(pages, page => Assert.Contains("<h2>Measurements</h2>", page, StringComparison.Ordinal));
        Assert.Contains("## Measurements", markdown, StringComparison.Ordinal);
        Assert.All([.. pages, markdown], text => Assert.DoesNotContain("this run", text, StringComparison.Ordinal));
    }

    [Fact]
    public void The_projection_assumes_and_states_that_a_crashed_leader_stays_down()
    {
        var restarted = new VacancyFigure(VacancyEnd.Returned, 14) { AskedAfterSeconds = 1 };
        var crash = Outcomes.Of("Crash", 60, new VacancyFigure(VacancyEnd.Automatic, 0.5), restarted) with { Fault = "kill-leader" };
        var report = Report with { Outcomes = [crash] };

        Assert.Equal(301, report.Year.Of("approval", reactionSeconds: 300).DowntimeMinutes, precision: 6);
        string[] texts = [HtmlReport.Write(report), MarkdownReport.Write(report), PageFiles.Read("report/finished.html")];
        Assert.All(texts, text => Assert.Contains("assumes that a crashed leader stays down", text, StringComparison.Ordinal));
    }

    [Fact]
    public void The_reader_selects_the_freeze_duration()
    {
        var freeze = Report.Outcomes[1] with { Fault = "hang-leader", PerYear = 30 };
        var longFreeze = Outcomes.Of("Long", 10, new VacancyFigure(VacancyEnd.Automatic, 2), new VacancyFigure(VacancyEnd.Approved, 9) { AskedAfterSeconds = 2, OperatorSeconds = 6 })
            with
        { Fault = "hang-leader", FaultSeconds = 60 };
        var report = Report with { Outcomes = [Report.Outcomes[0], longFreeze, freeze] };

        Assert.Equal(["mixed", "5 s", "1 min"], report.FreezeChoices.Select(choice => choice.Length));
        Assert.Equal([30, 40, 0], report.FreezeChoices.Select(choice => choice.Year.Of("automatic", 7).FalsePromotions));

        // 60 crashes of 7.5 s, and 40 freezes that wait 3 s for the request and 7 s for the operator.
        Assert.Equal(((60 * 7.5) + (40 * 10)) / 60, report.FreezeChoices[2].Year.Of("approval", 7).DowntimeMinutes, precision: 6);
        Assert.Contains("id=\"freeze\"", HtmlReport.Write(report), StringComparison.Ordinal);
        Assert.Equal(4, Regex.Count(HtmlReport.Write(report), "<input type=\"range\" autocomplete=\"off\""));
        Assert.DoesNotContain("id=\"freeze\"", HtmlReport.Write(Report), StringComparison.Ordinal);
    }

    [Fact]
    public void Figures_of_a_busy_machine_come_with_a_warning()
    {
        var late = Report.Outcomes[0] with { Modes = [.. Report.Outcomes[0].Modes.Select(mode => mode with { MostLateSeconds = 1.25 })] };

        Assert.Null(Report.Busy());
        Assert.Contains("late by up to 1.25 s in “Crash”.", HtmlReport.Write(Report with { Outcomes = [late, Report.Outcomes[1]] }), StringComparison.Ordinal);
    }

    [Fact]
    public void A_vacancy_after_a_coordinator_crash_is_reported_as_disturbed()
    {
        var report = Report with { Outcomes = [Report.Outcomes[0] with { Fault = "kill-coordinator" }] };

        Assert.Empty(Report.Warnings);
        Assert.Contains("“Crash” was disturbed", MarkdownReport.Write(report), StringComparison.Ordinal);
        Assert.Contains("“Crash” was disturbed", HtmlReport.Write(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0.5, 60 * 7.5 / 60)]
    [InlineData(null, 60 * 9.98 / 60)]
    public void A_vacancy_that_outlasts_the_observation_is_a_lower_bound(double? requestedAfter, double yearlyMinutes)
    {
        var open = new VacancyFigure(VacancyEnd.Open, 9.98) { AskedAfterSeconds = requestedAfter };
        var report = Report with { Outcomes = [Outcomes.Of("Stop", 60, new VacancyFigure(VacancyEnd.Automatic, 0.5), open)] };

        Assert.Equal(["0.50 s", "at least 9.98 s", "0.50 s"], ReportTables.Measured(report).Rows.Select(row => row[2]));
        Assert.Equal(yearlyMinutes, report.Year.Of("approval", reactionSeconds: 7).DowntimeMinutes, precision: 6);
        Assert.Equal(requestedAfter is null, report.Warnings.Any(warning => warning.Contains("lower bound", StringComparison.Ordinal)));
    }

    [Fact]
    public void Lines_are_clipped_at_the_top_and_the_axis_has_round_numbers()
    {
        var plot = HtmlReport.Write(Report).Split("<svg viewBox")[1];
        var heights = Points().Matches(plot).SelectMany(match => match.Groups[1].Value.Split(' ')).Select(point => double.Parse(point.Split(',')[1], CultureInfo.InvariantCulture)).ToArray();

        Assert.NotEmpty(heights);
        Assert.All(heights, height => Assert.InRange(height, 16, 256));
        Assert.True(heights.Count(height => height == 16) <= 2, "A line that is too high does not run along the top.");
        foreach (var tick in new[] { 0, 1000, 2000, 3000, 4000 })
        {
            Assert.Contains($">{tick}</text>", plot, StringComparison.Ordinal);
        }
    }

    [GeneratedRegex("points=\"([^\"]+)\"")]
    private static partial Regex Points();
}
