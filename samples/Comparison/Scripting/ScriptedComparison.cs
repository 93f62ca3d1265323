using Comparison.Modes;
using Comparison.Reporting;
using Spectre.Console;
using TaskDispatch.Cluster;

namespace Comparison.Scripting;

/// <summary>The unattended comparison: runs a script, prints the results and writes the report.</summary>
/// <param name="command">The parsed command line.</param>
/// <param name="console">The console to print to.</param>
/// <param name="measure">A custom way to measure a scenario, or null to use real clusters.</param>
internal sealed class ScriptedComparison(
    CommandLine command,
    IAnsiConsole console,
    Func<Scenario, CancellationToken, Task<ScenarioOutcome>>? measure = null)
{
    /// <summary>Returns 0 if every invariant held, 1 if one was violated, or 2 if a scenario could not be measured.</summary>
    /// <exception cref="ScenarioException">The script cannot be used.</exception>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        const int Width = 130;
        if (!console.Profile.Out.IsTerminal)
        {
            // Redirected output is not limited to a terminal's width.
            console.Profile.Width = Width;
        }

        var script = Adapt(ScenarioReader.Read(command.Script!));
        console.MarkupLineInterpolated(
            $"[bold]{script.Scenarios.Count} scenarios, {PromotionMode.All.Count} modes, seed {command.Seed}[/]");
        await using var runner = new ScriptRunner(script, PromotionMode.All, command.Seed, text => console.WriteLine(text));
        var run = measure ?? runner.RunAsync;
        var report = new Report(script, PromotionMode.All, command.Seed, MachineInfo.Describe(), []) { Command = command.ToString() };
        IReadOnlyList<string> files = [];
        foreach (var scenario in script.Scenarios)
        {
            report = await AddAsync(report, scenario, run, cancellationToken);
            if (report.Outcomes.Count > 0)
            {
                // Write after each scenario, so that a later failure does not lose these results.
                files = ReportFiles.Write(report, command.Out);
            }
        }

        if (report.Outcomes.Count == 0)
        {
            throw new ScenarioException(string.Join(Environment.NewLine, report.NotMeasured));
        }

        Print(report);
        foreach (var path in files)
        {
            console.WriteLine(Path.GetFullPath(path));
        }

        if (report.Violations.Any())
        {
            return 1;
        }

        return report.NotMeasured.Count > 0 ? 2 : 0;
    }

    /// <summary>Measures a scenario. If its clusters fail to start or stop, the report notes that and the run continues.</summary>
    private async Task<Report> AddAsync(
        Report report, Scenario scenario, Func<Scenario, CancellationToken, Task<ScenarioOutcome>> run, CancellationToken cancellationToken)
    {
        try
        {
            return report with { Outcomes = [.. report.Outcomes, await run(scenario, cancellationToken)] };
        }
        catch (Exception error) when (error is DispatchClusterException or TimeoutException)
        {
            console.WriteLine(error.Message);
            var reason = error.Message.Split('\n')[0].Trim();
            return report with { NotMeasured = [.. report.NotMeasured, $"“{scenario.Name}” was not measured: {reason}"] };
        }
    }

    private ScenarioFile Adapt(ScenarioFile script)
    {
        var unknown = command.Only.FirstOrDefault(name => script.Scenarios.All(scenario => scenario.Name != name));
        return unknown is not null
            ? throw new ScenarioException(
                $"{command.Script}: unknown scenario '{unknown}'; " +
                $"expected one of {string.Join(", ", script.Scenarios.Select(scenario => scenario.Name))}.")
            : script with
            {
                Scenarios =
                    command.Only.Count == 0
                        ? script.Scenarios
                        : [.. script.Scenarios.Where(scenario => command.Only.Contains(scenario.Name))],
                Operator = new OperatorSettings(
                    command.OperatorSeconds ?? script.Operator.MedianSeconds, command.Spread ?? script.Operator.Spread),
            };
    }

    private void Print(Report report)
    {
        var table = new Table().Border(TableBorder.Simple)
            .AddColumns("Scenario", "Mode", "Without a leader", "Changes", "False", "Approvals", "Done", "Delayed", "Lost", "Twice");
        foreach (var row in ReportTables.Measured(report).Rows)
        {
            // Omit the reaction times, which are in the report.
            table.AddRow([.. row.Where((_, index) => index != 6).Select(cell => new Text(cell))]);
        }

        console.Write(table);
        console.WriteLine(report.Verdict());
        foreach (var violation in report.Violations)
        {
            console.MarkupLineInterpolated($"[bold red]Violation:[/] {violation}");
        }

        foreach (var warning in report.Warnings)
        {
            console.WriteLine(warning);
        }
    }
}
