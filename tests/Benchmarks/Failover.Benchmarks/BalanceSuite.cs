using System.Diagnostics;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Benchmarks;

/// <summary>
/// Balances a group that one of three members leads entirely, in one process. A batch moves 4% of the keys, unless it reaches its time
/// limit first.
/// </summary>
internal static class BalanceSuite
{
    private const string Group = "tenant";

    private static readonly string[] Replicas = ["w1", "w2", "w3"];

    public static async Task RunAsync(int keyCount)
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElectionGroup(Group, group => group.AutoBalance = false), Tune)
        {
            Patience = TimeSpan.FromMinutes(5),
        };
        await cluster.StartAsync();
        var operations = cluster["n1"].Host.Services.GetRequiredService<IFailoverOperations>();
        string[] keys = [.. Enumerable.Range(0, keyCount).Select(key => $"k{key}")];
        foreach (var (index, replica) in Replicas.Index())
        {
            await cluster.JoinAsync(replica);
            await cluster[replica].Groups.SetAsync(Group, keys);
            foreach (var key in keys)
            {
                await cluster.WaitUntilAsync(
                    () => operations.FindElection($"{Group}~{key}") is { Leader: not null } election && election.Candidates.Count > index,
                    () => $"{replica} is not a candidate for {key}");
            }
        }

        List<double> moves = [], times = [];
        BalanceReport report;
        do
        {
            var began = Stopwatch.GetTimestamp();
            report = await operations.BalanceAsync(new OperatorNote("benchmark", Reason: null, Key: $"batch-{moves.Count}"));
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            moves.Add(report.Moves.Count(move => move.Outcome == OperatorOutcome.Done));
        }
        while (report.Remaining > 0 && moves[^1] > 0);

        Console.WriteLine(Samples.Header);
        Console.WriteLine(new Samples("Moves in a batch, except the last", [.. moves.SkipLast(1)]).ToRow());
        Console.WriteLine(new Samples("Duration of a batch (ms)", times).ToRow());
        Console.WriteLine($"\nMoved {moves.Sum()} of {keyCount} keys, and {report.Remaining} moves remain.");
    }

    /// <summary>All members share one heap, so a garbage collection must not end their leases.</summary>
    private static void Tune(FailoverOptions options)
    {
        options.LeaseDuration = TimeSpan.FromMinutes(1);
        options.ConfirmTimeout = TimeSpan.FromMinutes(1);
        options.OperationTimeout = TimeSpan.FromMinutes(1);
    }
}
