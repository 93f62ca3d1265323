using Failover.Cli.Contexts;

namespace Failover.Cli.Commands;

internal sealed class ContextListCommand()
    : ContextCommand("list", "Lists the saved contexts and marks the current one.", new Example("context list", "Lists them."))
{
    protected override void Run(Call call, ContextFile file)
    {
        var saved = file.Read();
        if (call.IsJson)
        {
            call.Printer.Json(
                [
                    .. saved.Contexts.Select(context => new ListedContext(
                        context.Key, context.Key == saved.Current, context.Value.Servers, context.Value.Token is not null)),
                ],
                CliJson.Default.IReadOnlyListListedContext);
            return;
        }

        if (saved.Contexts.Count == 0)
        {
            call.Printer.Line(
                "There are no saved contexts. To save one: ", Piece.Command("failover context add NAME --server http://localhost:8080"));
            return;
        }

        var grid = new Grid("CONTEXT", "CURRENT", "TOKEN", "SERVERS");
        foreach (var (name, context) in saved.Contexts)
        {
            grid.Add(
                Piece.Strong(name),
                name == saved.Current ? Piece.Good("yes") : "-",
                context.Token is null ? "-" : "saved",
                string.Join(", ", context.Servers));
        }

        call.Printer.Grid(grid);
    }
}
