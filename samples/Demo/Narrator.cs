using System.Globalization;
using Demo.Faults;
using Spectre.Console;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Demo;

/// <summary>Prints the demo's progress and results.</summary>
internal sealed class Narrator(IAnsiConsole console)
{
    private int _chapter;

    public void Title(string text) => console.MarkupLineInterpolated($"[bold]{text}[/]");

    public void Chapter(string text)
    {
        console.WriteLine();
        console.Write(
            new Rule($"[bold]{++_chapter}. {Markup.Escape(text)}[/]") { Justification = Justify.Left, Style = Style.Parse("grey") });
    }

    public void Say(string text) => console.MarkupLineInterpolated($"             [grey]{text}[/]");

    /// <summary>Prints the event that later times are relative to.</summary>
    public void Begin(string text) => console.MarkupLineInterpolated($"[red]     0.0 ms[/]  [bold]{text}[/]");

    /// <summary>Prints the relevant record lines with the time elapsed since a fault.</summary>
    public void Tell(long sinceNanoseconds, IEnumerable<RecordLine> lines)
    {
        // A line may have been written before the fault, but read after it.
        foreach (var line in lines.Where(line => line.AtNanoseconds >= sinceNanoseconds).OrderBy(line => line.AtNanoseconds))
        {
            var time = ((line.AtNanoseconds - sinceNanoseconds) / 1e6).ToString("F1", CultureInfo.InvariantCulture).PadLeft(8);
            switch (line)
            {
                case { Kind: RecordKind.LeadershipEnded }:
                    console.MarkupLineInterpolated($"[yellow]{time} ms[/]  {line.Member} stops dispatching (term {line.Term})");
                    break;
                case { Kind: RecordKind.LeadershipBegan }:
                    console.MarkupLineInterpolated($"[green]{time} ms[/]  [bold]{line.Member} becomes leader (term {line.Term})[/]");
                    break;
                case { Kind: RecordKind.Refused }:
                    var write = $"{line.Member}'s late write: term {line.Term} is older than {line.HighestTerm}";
                    console.MarkupLineInterpolated($"[yellow]{time} ms[/]  [bold]The database rejects {write}[/]");
                    break;
            }
        }
    }

    public void Results(IEnumerable<FaultOutcome> outcomes)
    {
        var table = new Table().Border(TableBorder.Simple)
            .AddColumn("Fault")
            .AddColumn("Before")
            .AddColumn("After")
            .AddColumn("Term")
            .AddColumn(new TableColumn("Without a leader").RightAligned());
        foreach (var outcome in outcomes)
        {
            table.AddRow(
                Markup.Escape(outcome.Fault),
                outcome.From,
                outcome.To,
                outcome.Term.ToString(CultureInfo.InvariantCulture),
                outcome.WithoutLeader is { } time
                    ? $"{time.TotalMilliseconds.ToString("F1", CultureInfo.InvariantCulture)} ms"
                    : "no change");
        }

        console.WriteLine();
        console.Write(table);
    }

    public void Tasks(TaskVerdict verdict)
    {
        console.WriteLine(
            $"Tasks: {verdict.Acknowledged} acknowledged, {verdict.Done} done, {verdict.Lost} lost, " +
            $"{verdict.Counts.RecordedTwice} recorded twice.");
        console.WriteLine($"Late writes rejected by the fence: {verdict.Counts.RefusedWrites}.");
    }

    public void Verdict(IReadOnlyList<string> violations)
    {
        if (violations.Count == 0)
        {
            console.MarkupLine("[bold green]All checks passed: one leader at a time, no lost or duplicate results.[/]");
            return;
        }

        foreach (var violation in violations)
        {
            console.MarkupLineInterpolated($"[bold red]Violation:[/] {violation}");
        }
    }
}
