using System.Globalization;
using System.Text.RegularExpressions;
using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Operators who run the CLI and read its output. Each method returns null if the command exits with an error.</summary>
internal sealed partial class CliOperators(Application application, Operators operators, OperatorConsole console, Journal journal)
{
    public async Task<CommandReport?> ApproveAsync(string actor, string[] elections)
    {
        var reason = operators.AgreeUnseen(actor, plan: null);
        if (await RunAsync(actor, ["approve", string.Join(',', elections), "--yes", "--reason", reason]) is not { } output)
        {
            return null;
        }

        var lastLine = output.TrimEnd().Split('\n')[^1];
        return new CommandReport(reason, output, Read(Promoted(), lastLine))
        {
            Requested = Read(Approved(), lastLine),
            Waiting = Read(Waiting(), lastLine),
        };
    }

    public async Task<CommandReport?> DrainAsync(string actor, string member)
    {
        var plan = $"drain {member}";
        var reason = operators.AgreeUnseen(actor, plan);
        if (await RunAsync(actor, ["drain", member, "--approve", "--yes", "--reason", reason]) is not { } output)
        {
            return null;
        }

        var isDrained = output.Contains($"{member} is drained", StringComparison.Ordinal);
        if (isDrained)
        {
            operators.Complete(plan);
        }

        return new CommandReport(reason, output, Read(Completed(), output)) { Drained = isDrained ? member : null };
    }

    /// <summary>A number that the output does not state is 0.</summary>
    private static int Read(Regex pattern, string text) =>
        pattern.Match(text) is { Success: true } match ? int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(@"(\d+) requests? approved")]
    private static partial Regex Approved();

    [GeneratedRegex(@"Promoted: (\d+)")]
    private static partial Regex Promoted();

    [GeneratedRegex(@"Still without a leader[^:]*: (\d+)")]
    private static partial Regex Waiting();

    [GeneratedRegex(@"(\d+) handovers? completed")]
    private static partial Regex Completed();

    private async Task<string?> RunAsync(string actor, string[] arguments)
    {
        if (application.Connected.MaxBy(replica => replica.Operations.Status.Index) is not { } server)
        {
            return null;
        }

        var run = await console.RunAsync(server.Operations, actor, arguments);
        journal.Step($"{actor} runs '{string.Join(' ', arguments)}', which exits with {run.ExitCode}:\n{run.Output}");
        return run.ExitCode == 0 ? run.Output : null;
    }
}
