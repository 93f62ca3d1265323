namespace Failover.Cli.Verbs;

internal sealed class HealthVerb() : Verb(
    "health",
    "Asks each of your addresses at once: which one answers, how fast, and whether that member is connected to the cluster.",
    new Example("health", "Checks the addresses of FAILOVER_SERVERS, or of the saved context."),
    new Example("health --timeout 2s --output json", "The same for a program; the exit code is 0 only if all are healthy."))
{
    public override TimeSpan DefaultTimeout => TimeSpan.FromSeconds(5);

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var found = await Task.WhenAll(call.Client.Servers.Select(server => CheckAsync(call, server, cancellationToken)));
        if (call.IsJson)
        {
            call.Printer.Json(found, CliJson.Default.IReadOnlyListServerHealth);
        }
        else
        {
            Print(call.Printer, found);
        }

        if (found.Count(server => !server.Healthy) is > 0 and var ill)
        {
            throw new CliException(
                found.All(server => server.Member is null) ? ExitCode.Unreachable : ExitCode.Failed,
                $"{Words.Number(ill)} of {Words.Number(found.Length)} addresses cannot be relied on.");
        }
    }

    private static async Task<ServerHealth> CheckAsync(Call call, ServerAddress server, CancellationToken cancellationToken)
    {
        try
        {
            // The first question also opens the connection and starts the tool itself up: it says nothing of how fast the member is.
            await call.Client.GetFromAsync<ClusterStatus>(server, "status", cancellationToken);
            var started = call.Clock.GetTimestamp();
            var status = await call.Client.GetFromAsync<ClusterStatus>(server, "status", cancellationToken);
            return new ServerHealth
            {
                Server = server.ToString(),
                Healthy = status.HasSession,
                Milliseconds = Math.Round(call.Clock.GetElapsedTime(started).TotalMilliseconds, 1),
                Member = status.Member,
                Coordinator = status.Coordinator,
                Problem = status.HasSession ? null : status.Outage ?? "it is cut off from the cluster, or a coordinator is being elected",
            };
        }
        catch (CliException error)
        {
            return new ServerHealth { Server = server.ToString(), Healthy = false, Problem = error.Message };
        }
    }

    private static void Print(Printer printer, IReadOnlyList<ServerHealth> found)
    {
        var grid = new Grid("ADDRESS", "MEMBER", "ANSWER", "NOTE");
        foreach (var server in found)
        {
            grid.Add(
                Piece.Strong(server.Server),
                server.Member ?? "-",
                server.Milliseconds is { } milliseconds ? Piece.Good(Words.Milliseconds(milliseconds)) : Piece.Bad("none"),
                server.Problem is { } problem ? Piece.Bad(problem) : server.Member == server.Coordinator ? "coordinator" : "");
        }

        printer.Grid(grid);
    }
}
