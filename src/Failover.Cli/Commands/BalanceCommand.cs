namespace Failover.Cli.Commands;

internal sealed class BalanceCommand() : ClusterCommand(
    "balance",
    "Distributes leaderships evenly, a few handovers at a time. Operators' decisions are preserved.",
    ReasonRule.Optional,
    confirms: true,
    new Example("balance --dry-run", "Lists the planned handovers."),
    new Example("balance --yes", "Performs them, for example after a crashed member has returned."))
{
    private const string Route = "balance";
    private const int MaxNames = 10;

    // Each response waits for several handovers, and each handover waits for the application to release.
    public override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    protected override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var prompt = "";
        if (NeedsConfirmation(call))
        {
            var report = await call.Client.ExecuteAsync<BalanceReport>(
                Route, new PlainBody { DryRun = true }, Guid.NewGuid().ToString("N"), cancellationToken);
            if (report.Moves.Count > 0)
            {
                PrintMoves(call.Printer, report.Moves);
                prompt = $"Perform {CountText.Of(report.Moves.Count, "handover")}? Each election has no leader during its handover.";
            }
        }

        return new Plan(Route, new PlainBody(), prompt);
    }

    protected override async Task SendAsync(Call call, Plan plan, string key, CancellationToken cancellationToken)
    {
        var moves = new SortedDictionary<string, BalanceMove>(StringComparer.Ordinal);
        BalanceReport report;
        do
        {
            report = await call.Client.ExecuteAsync<BalanceReport>(plan.Route, Complete(call, plan.Body), key, cancellationToken);
            foreach (var move in report.Moves)
            {
                moves[move.Election] = move;
            }

            if (report.Remaining > 0)
            {
                call.Printer.Note(Piece.Quiet($"{CountText.Of(report.Remaining, "handover")} remaining."));
            }
        }
        while (report.Remaining > 0 && report.Moves.Any(IsDone));

        report = report with { Moves = [.. moves.Values] };
        if (call.IsJson)
        {
            call.Printer.Json(report, FailoverJson.Default.BalanceReport);
        }
        else
        {
            Print(call.Printer, report);
        }

        if (!report.IsDryRun && report.Moves.FirstOrDefault(move => !IsDone(move)) is { Outcome: { } outcome })
        {
            var failed = report.Moves.Count(move => !IsDone(move)) + report.Remaining;
            throw new CliException(ExitCode.Of(outcome), $"{CountText.Of(failed, "handover")} did not complete. Run it again to retry.")
            {
                Outcome = outcome,
                Key = key,
            };
        }
    }

    private static bool IsDone(BalanceMove move) => move.Outcome == OperatorOutcome.Done;

    private static void Print(Printer printer, BalanceReport report)
    {
        var done = report.Moves.Count(IsDone);
        if (report.IsDryRun && report.Moves.Count > 0)
        {
            PrintMoves(printer, report.Moves);
            printer.Line(Piece.Warning("Would be done: "), $"{CountText.Of(report.Moves.Count, "handover")}.");
        }
        else if (report.Moves.Count == 0)
        {
            printer.Line("The leaderships are already as balanced as possible.");
        }
        else if (done > 0)
        {
            printer.Line(Piece.Good("Done: "), $"{CountText.Of(done, "handover")}.");
        }

        if (!report.IsDryRun && done < report.Moves.Count)
        {
            PrintProblems(printer, report.Moves.Where(move => !IsDone(move)));
        }

        foreach (var (reason, elections) in report.LeftOut)
        {
            var more = elections.Count > MaxNames ? $" and {Words.Number(elections.Count - MaxNames)} more" : "";
            printer.Line(Piece.Warning("Skipped"), $" ({reason}): {string.Join(", ", elections.Take(MaxNames))}{more}.");
        }
    }

    private static void PrintMoves(Printer printer, IReadOnlyList<BalanceMove> moves)
    {
        var grid = new Grid("ELECTION", "FROM", "TO");
        foreach (var move in moves)
        {
            grid.Add(Piece.Strong(move.Election), move.From, move.To);
        }

        printer.Grid(grid);
    }

    private static void PrintProblems(Printer printer, IEnumerable<BalanceMove> moves)
    {
        var grid = new Grid("ELECTION", "FROM", "TO", "ERROR");
        foreach (var move in moves)
        {
            grid.Add(Piece.Strong(move.Election), move.From, move.To, Piece.Bad(move.Problem));
        }

        printer.Grid(grid);
    }
}
