using System.Text.Json;
using Comparison;
using Comparison.Reporting;
using Comparison.Scripting;
using Spectre.Console;
using TaskDispatch.Cluster;

namespace Samples.Tests.Comparison;

/// <summary>A short script on real processes produces a consistent report.</summary>
public sealed class ScriptTests : IDisposable
{
    private const double ReactionSeconds = 3;

    private readonly TempDirectory _directory = new();

    [LongFact]
    public async Task A_script_of_two_scenarios()
    {
        var script = _directory.PathOf("short.json");
        await File.WriteAllTextAsync(script, """
            {
              "workload": { "tasksPerSecond": 10, "hashRounds": 500 },
              "operator": { "medianSeconds": 3, "spread": 0 },
              "year": { "nightShare": 0.33, "morningMinutes": 240, "falseWithinSeconds": 30, "minutesPerFalsePromotion": 5, "reactionMinutes": [1, 10] },
              "scenarios": [
                { "name": "Crash <b>", "fault": "kill-leader", "seconds": 20, "observeSeconds": 22, "perYear": 12 },
                { "name": "Cut", "fault": "cut-leader", "seconds": 4, "observeSeconds": 9, "perYear": 20 }
              ]
            }
            """, TestContext.Current.CancellationToken);
        await using var said = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(said) });
        var output = _directory.PathOf("report");

        var exit = await new ScriptedComparison(new CommandLine { Script = script, Out = output, Seed = 7 }, console).RunAsync(TestContext.Current.CancellationToken);

        using var report = JsonDocument.Parse(await File.ReadAllTextAsync(Path.Combine(output, "report.json"), TestContext.Current.CancellationToken));
        Assert.True(exit == 0, report.RootElement.GetProperty("violations").GetRawText());
        CheckFigures(report.RootElement);
        Assert.Contains("3 of 3 clusters ready after", said.ToString(), StringComparison.Ordinal);
        await CheckPagesAsync(output);
    }

    [Fact]
    public async Task Earlier_results_are_kept_when_a_scenario_fails()
    {
        var output = _directory.PathOf("kept");
        await using var said = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(said) });
        var command = CommandLine.Parse(["--script", "--out", output]);

        var exit = await new ScriptedComparison(command, console, MeasureAsync).RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(2, exit);
        Assert.Contains("“Crash” was not measured: 2 of 3 members respond", said.ToString(), StringComparison.Ordinal);
        var markdown = await File.ReadAllTextAsync(Path.Combine(output, "report.md"), TestContext.Current.CancellationToken);
        Assert.Contains("“Crash” was not measured: 2 of 3 members respond", markdown, StringComparison.Ordinal);
        Assert.Contains("| Freeze of 5 s | Automatic |", markdown, StringComparison.Ordinal);
        Assert.Contains("--project samples/Comparison -- --script --out", markdown, StringComparison.Ordinal);

        static Task<ScenarioOutcome> MeasureAsync(Scenario scenario, CancellationToken cancellationToken) =>
            scenario.Name == "Crash"
                ? throw new DispatchClusterException($"2 of 3 members respond{Environment.NewLine}n1:{Environment.NewLine}  a line of its log")
                : Task.FromResult(Outcomes.Of(scenario.Name, scenario.PerYear, new VacancyFigure(VacancyEnd.Automatic, 1), new VacancyFigure(VacancyEnd.Returned, 2)));
    }

    public void Dispose() => _directory.Dispose();

    private static void CheckFigures(JsonElement report)
    {
        Assert.Equal(7, report.GetProperty("seed").GetInt32());
        var scenarios = report.GetProperty("measured").EnumerateArray().ToArray();
        Assert.Equal(["Crash <b>", "Cut"], scenarios.Select(scenario => scenario.GetProperty("name").GetString()));
        foreach (var mode in scenarios.SelectMany(scenario => scenario.GetProperty("modes").EnumerateArray()))
        {
            CheckMode(mode);
        }

        // A crash causes a vacancy in every mode, however brief.
        var crash = scenarios[0].GetProperty("modes").EnumerateArray().ToDictionary(mode => mode.GetProperty("mode").GetString()!);
        Assert.Equal(["approval", "automatic", "limits"], crash.Keys.Order());
        Assert.All(crash.Values, mode => Assert.NotEmpty(mode.GetProperty("vacancies").EnumerateArray()));
        Assert.True(crash["automatic"].GetProperty("leaderChanges").GetInt32() > 0);
        Assert.Equal(0, crash["automatic"].GetProperty("operatorActions").GetInt32());
        Assert.True(crash["approval"].GetProperty("requests").GetInt32() > 0, crash["approval"].GetRawText());
    }

    private static void CheckMode(JsonElement mode)
    {
        Assert.True(mode.GetProperty("tasksAcknowledged").GetInt32() > 0);
        Assert.Equal(0, mode.GetProperty("tasksLost").GetInt32());
        Assert.Equal(0, mode.GetProperty("recordedTwice").GetInt64());
        var vacancies = mode.GetProperty("vacancies").EnumerateArray().ToArray();
        Assert.Equal(mode.GetProperty("withoutLeaderSeconds").GetDouble(), vacancies.Sum(vacancy => vacancy.GetProperty("seconds").GetDouble()), 6);
        Assert.Equal(mode.GetProperty("falsePromotions").GetInt32(), vacancies.Count(vacancy => vacancy.GetProperty("isFalse").GetBoolean()));
        Assert.All(mode.GetProperty("reactionSeconds").EnumerateArray(), reaction => Assert.Equal(ReactionSeconds, reaction.GetDouble(), 6));
        foreach (var vacancy in vacancies)
        {
            var operatorSeconds = vacancy.GetProperty("operatorSeconds").GetDouble();
            Assert.True(vacancy.GetProperty("seconds").GetDouble() >= operatorSeconds);
            if (vacancy.GetProperty("end").GetString() == "Approved")
            {
                Assert.True(operatorSeconds >= ReactionSeconds, $"Approved after {operatorSeconds} s, before the operator reacts.");
            }
            else
            {
                Assert.Equal(0, operatorSeconds);
            }
        }

        // Without an operator, no member takes over if approval is required.
        if (mode.GetProperty("mode").GetString() == "approval")
        {
            Assert.DoesNotContain(vacancies, vacancy => vacancy.GetProperty("end").GetString() == "Automatic");
        }
    }

    private static async Task CheckPagesAsync(string output)
    {
        var html = await File.ReadAllTextAsync(Path.Combine(output, "report.html"), TestContext.Current.CancellationToken);
        Assert.Contains("Crash &lt;b&gt;", html, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>&", html.Replace("<figcaption><b>", "", StringComparison.Ordinal), StringComparison.Ordinal);
        // It loads nothing. The SVG namespace is a URL, but is never requested.
        var loads = html.Replace("'http://www.w3.org/2000/svg'", "", StringComparison.Ordinal);
        Assert.DoesNotContain("http:", loads, StringComparison.Ordinal);
        Assert.DoesNotContain("https:", loads, StringComparison.Ordinal);
        Assert.Equal(3, html.Split("role=\"img\"").Length - 1);
        var markdown = await File.ReadAllTextAsync(Path.Combine(output, "report.md"), TestContext.Current.CancellationToken);
        Assert.Contains("| Crash <b> | Automatic |", markdown, StringComparison.Ordinal);
        Assert.Contains("## Yearly projection from the measurements and assumptions", markdown, StringComparison.Ordinal);
    }
}
