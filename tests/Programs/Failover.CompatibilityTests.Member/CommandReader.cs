using System.Text.Json;
using Failover.Operations;
using Microsoft.Extensions.Hosting;

namespace Failover.CompatibilityTests.Member;

/// <summary>
/// Executes one line of standard input at a time, then prints <c>done</c> and the line: <c>lead orders</c>, <c>load 100</c>,
/// <c>drain n1</c>, <c>expect</c> followed by the names of all elections of groups, or <c>execute</c> followed by an operator command as
/// JSON. The process exits at the end of its input.
/// </summary>
internal sealed class CommandReader(IFailoverOperations operations, IFailoverCluster cluster, IHostApplicationLifetime lifetime)
    : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RejectionPause = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Console reads are synchronous, and would prevent the host from stopping.
        while (await Task.Run(Console.In.ReadLine, CancellationToken.None).WaitAsync(stoppingToken) is { } line)
        {
            await (line.Split(' ', 2) switch
            {
                ["lead", var election] => LeadAsync(election, stoppingToken),
                ["load", var entries] => LoadAsync(int.Parse(entries, null), stoppingToken),
                ["expect", var names] => ExpectAsync(names.Split(' '), stoppingToken),
                ["drain", var member] => DrainAsync(member, stoppingToken),
                ["execute", var json] => RepeatUntilDoneAsync(JsonSerializer.Deserialize<OperatorCommand>(json)!, stoppingToken),
                _ => throw new InvalidOperationException($"Unknown input: {line}"),
            });
            Console.WriteLine($"done {line}");
        }

        lifetime.StopApplication();
    }

    /// <summary>
    /// Retries until this member is the leader. Approves the open request if there is one, and otherwise requests a handover.
    /// </summary>
    private async Task LeadAsync(string name, CancellationToken stoppingToken)
    {
        for (var isFirst = true; ; isFirst = false)
        {
            var election = operations.Status.Elections.FirstOrDefault(election => election.Name == name);
            if (election?.Leader?.Member == cluster.Member)
            {
                return;
            }

            if (!isFirst)
            {
                await Task.Delay(Pause, TimeProvider.System, stoppingToken);
            }

            if (election?.Request is { } request)
            {
                await operations.ExecuteAsync(
                    new OperatorCommand.Approve(name, request.Number, request.Revision, cluster.Member, Force: false, By()), stoppingToken);
            }
            else if (election?.Leader is not null)
            {
                await operations.ExecuteAsync(new OperatorCommand.HandOverLeadership(name, cluster.Member, By()), stoppingToken);
            }
        }
    }

    /// <summary>Waits until the groups have exactly these elections, each with a leader and with every member as a candidate.</summary>
    private async Task ExpectAsync(string[] names, CancellationToken stoppingToken)
    {
        while (true)
        {
            var status = operations.Status;
            var elections = status.Elections.Where(election => election.Name.Contains('~', StringComparison.Ordinal)).ToArray();
            if (names.ToHashSet().SetEquals(elections.Select(election => election.Name))
                && elections.All(election => election.Leader is not null && election.Candidates.Count == status.Members.Count))
            {
                return;
            }

            await Task.Delay(Pause, TimeProvider.System, stoppingToken);
        }
    }

    /// <summary>Repeats an approved drain until it has succeeded and the member leads nothing.</summary>
    private async Task DrainAsync(string member, CancellationToken stoppingToken)
    {
        while (true)
        {
            var result = await operations.DrainAsync(new OperatorCommand.DrainMember(member, By()), approve: true, stoppingToken);
            if (result.Outcome == OperatorOutcome.Done)
            {
                break;
            }

            Console.WriteLine($"rejected: {result.Message}");
            await Task.Delay(RejectionPause, TimeProvider.System, stoppingToken);
        }

        while (operations.Status.Elections.Any(election => election.Leader?.Member == member))
        {
            await Task.Delay(Pause, TimeProvider.System, stoppingToken);
        }
    }

    /// <summary>Appends the given number of entries to the log.</summary>
    private async Task LoadAsync(int entries, CancellationToken stoppingToken)
    {
        for (var i = 0; i < entries; i++)
        {
            OperatorCommand command = i % 2 == 0
                ? new OperatorCommand.PauseElection("stock", DurationMs: 60_000, By())
                : new OperatorCommand.ResumeElection("stock", By());

            await SendAsync(command, stoppingToken);
        }
    }

    /// <summary>A command can be rejected at first, for example while the member that it names is still starting.</summary>
    private async Task RepeatUntilDoneAsync(OperatorCommand command, CancellationToken stoppingToken)
    {
        while (await SendAsync(command with { By = By() }, stoppingToken) is { Outcome: not OperatorOutcome.Done } rejection)
        {
            Console.WriteLine($"rejected: {rejection.Message}");
            await Task.Delay(RejectionPause, TimeProvider.System, stoppingToken);
        }
    }

    /// <summary>Retries until the outcome is known. The idempotency key makes the command take effect once.</summary>
    private async Task<OperatorResult> SendAsync(OperatorCommand command, CancellationToken stoppingToken)
    {
        while (true)
        {
            var result = await operations.ExecuteAsync(command, stoppingToken);
            if (result.Outcome is not (OperatorOutcome.Unavailable or OperatorOutcome.Unknown))
            {
                return result;
            }

            await Task.Delay(Pause, TimeProvider.System, stoppingToken);
        }
    }

    private static OperatorNote By() => new("test", "members of two releases", Guid.NewGuid().ToString());
}
