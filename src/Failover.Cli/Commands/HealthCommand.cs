namespace Failover.Cli.Commands;

internal sealed class HealthCommand() : CliCommand(
    "health",
    "Checks all server addresses in parallel. It shows each member's response time and whether it is connected to the cluster.",
    new Example("health", "Checks the addresses of FAILOVER_SERVERS, or of the saved context."),
    new Example("health --timeout 2s --output json", "For scripts. The exit code is 0 only if all members are healthy."))
{
    public override TimeSpan DefaultTimeout(ParseResult parse) => TimeSpan.FromSeconds(5);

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

        var unhealthy = found.Count(server => !server.Healthy);
        if (unhealthy > 0)
        {
            throw new CliException(
                found.All(server => server.Member is null) ? ExitCode.Unreachable : ExitCode.Failed,
                found.Length == 1
                    ? "The address failed the health check."
                    : $"{Words.Number(unhealthy)} of {Words.Number(found.Length)} addresses failed the health check.");
        }
    }

    private static async Task<ServerHealth> CheckAsync(Call call, ServerAddress server, CancellationToken cancellationToken)
    {
        var route = $"status{StatusScope.NoElections.ToQuery()}";
        try
        {
            // Do not time the first request, which includes connecting and JIT compilation.
            await call.Client.GetFromAsync<ClusterStatus>(server, route, cancellationToken);
            var started = call.Clock.GetTimestamp();
            var status = await call.Client.GetFromAsync<ClusterStatus>(server, route, cancellationToken);
            return new ServerHealth
            {
                Server = server.ToString(),
                Healthy = status.HasSession,
                Milliseconds = Math.Round(call.Clock.GetElapsedTime(started).TotalMilliseconds, 1),
                Member = status.Member,
                Coordinator = status.Coordinator,
                Problem = status.HasSession ? null : status.Outage ?? "disconnected from the cluster, or a coordinator is being elected",
            };
        }
        catch (CliException error)
        {
            return new ServerHealth { Server = server.ToString(), Healthy = false, Problem = error.Message };
        }
    }

    private static void Print(Printer printer, IReadOnlyList<ServerHealth> found)
    {
        var grid = new Grid("ADDRESS", "MEMBER", "LATENCY", "NOTE");
        foreach (var server in found)
        {
            var role = server.Member == server.Coordinator ? "coordinator" : "";
            grid.Add(
                Piece.Strong(server.Server),
                server.Member ?? "-",
                server.Milliseconds is { } milliseconds ? Piece.Good(Words.Milliseconds(milliseconds)) : Piece.Bad("none"),
                server.Problem is { } problem ? Piece.Bad(problem) : role);
        }

        printer.Grid(grid);
    }
}
