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
                case { Kind: RecordKind.LeaderSeen, Leader: null }:
                    console.MarkupLineInterpolated($"[grey]{time} ms  {line.Member} sees no leader[/]");
                    break;
                case { Kind: RecordKind.LeaderSeen }:
                    console.MarkupLineInterpolated($"[grey]{time} ms  {line.Member} sees leader {line.Leader} (term {line.Term})[/]");
                    break;
                case { Kind: RecordKind.Refused }:
                    var write = $"{line.Member}'s write in term {line.Term}";
                    console.MarkupLineInterpolated(
                        $"[yellow]{time} ms[/]  the database rejected {write} (highest term: {line.HighestTerm})");
                    break;
            }
        }
    }

    public void Results(IEnumerable<FaultOutcome> outcomes)
    {
        var table = new Table().Border(TableBorder.Simple)
            .AddColumn("Fault")
            .AddColumn("Leader before")
            .AddColumn("Leader after")
            .AddColumn("Term")
            .AddColumn(new TableColumn("Time without a leader").RightAligned());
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
        var table = new Table()
            .Border(TableBorder.Simple)
            .AddColumn("Tasks")
            .AddColumn(new TableColumn("").RightAligned())
            .AddColumn("Expected");
        Row(table, "acknowledged", verdict.Acknowledged, "");
        Row(table, "done", verdict.Done, "all");
        Row(table, "lost", verdict.Lost, "0");
        Row(table, "recorded twice", verdict.Counts.RecordedTwice, "0");
        Row(table, "duplicate results discarded", verdict.Counts.DuplicateAttempts, "");
        Row(table, "stale writes rejected", verdict.Counts.RefusedWrites, "");
        console.Write(table);
    }

    public void Verdict(IReadOnlyList<string> violations)
    {
        if (violations.Count == 0)
        {
            console.MarkupLine("[bold green]All checks passed: one leader at a time, increasing terms, no lost or duplicate results.[/]");
            return;
        }

        foreach (var violation in violations)
        {
            console.MarkupLineInterpolated($"[bold red]Violation:[/] {violation}");
        }
    }

    private static void Row(Table table, string name, long value, string expected) =>
        table.AddRow(name, value.ToString(CultureInfo.InvariantCulture), expected);
}
