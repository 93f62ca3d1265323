using System.Globalization;
using System.Runtime;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Benchmarks;

/// <summary>Executes commands from standard input, and exits when it closes.</summary>
internal sealed class InputCommands(
    [FromKeyedServices(BenchMember.Election)] ILeaderElection election,
    IFailoverCluster cluster,
    IFailoverOperations operations) : BackgroundService
{
    private readonly List<byte[]> _heap = [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        new Thread(Read) { IsBackground = true }.Start();
        return Task.CompletedTask;
    }

    private void Read()
    {
        while (Console.In.ReadLine() is { } line)
        {
            switch (line.Split(' '))
            {
                case ["hand-over", .. var target]:
                    _ = HandOverAsync(target.FirstOrDefault());
                    break;
                case ["compiled"]:
                    Console.Out.WriteLine($"compiled {JitInfo.GetCompiledMethodCount()} {JitInfo.GetCompilationTime().TotalMilliseconds:F1}");
                    break;
                case ["coordinator"]:
                    Console.Out.WriteLine($"coordinator {cluster.Coordinator ?? "-"}");
                    break;
                case ["successor", var coordinator]:
                    _ = ReportSuccessorAsync(coordinator);
                    break;
                case ["allocate", var mebibytes]:
                    Allocate(int.Parse(mebibytes, CultureInfo.InvariantCulture));
                    break;
                case ["throw"]:
                    throw new InvalidOperationException("The benchmark requested this crash.");
            }
        }

        Environment.Exit(0);
    }

    private void Allocate(int mebibytes)
    {
        while (_heap.Count < mebibytes)
        {
            // A page becomes resident only when it is written.
            var block = new byte[1024 * 1024];
            Array.Fill(block, (byte)1);
            _heap.Add(block);
        }

        BenchMember.Print("allocated", mebibytes);
    }

    /// <summary>Acknowledges the command, and prints a line when the coordinator changes.</summary>
    private async Task ReportSuccessorAsync(string coordinator)
    {
        Console.Out.WriteLine($"coordinator {coordinator}");
        await foreach (var status in operations.WatchAsync())
        {
            if (status.Coordinator is { } successor && successor != coordinator)
            {
                BenchMember.Print("succeeded", 0);
                return;
            }
        }
    }

    private async Task HandOverAsync(string? target)
    {
        try
        {
            await election.HandOverAsync(target);
        }
        catch (FailoverException error)
        {
            Console.Error.WriteLine(error.Message);
        }
    }
}
