using System.Globalization;
using System.Threading.Channels;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks;

/// <summary>A member of many elections. It prints the coordinator (@), and the leaderships that it gains (+) and loses (-).</summary>
internal static class ScaleMember
{
    private static readonly TimeSpan PrintInterval = TimeSpan.FromMilliseconds(10);
    private static readonly Channel<string> Changes = Channel.CreateUnbounded<string>();

    public static async Task RunAsync(string name, string directory, int elections, string[] ports)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(BenchMember.Settings(name, directory, ports));
        builder.Logging.SetMinimumLevel(BenchMember.Level).AddSimpleConsole();
        var failover = builder.Services.AddFailover(builder.Configuration.GetSection("Failover"));
        for (var number = 0; number < elections; number++)
        {
            var election = string.Create(CultureInfo.InvariantCulture, $"e{number}");
            failover.AddElection(election).AddLeaderService<Work>(election);
        }

        BenchMember.EndWithInput();
        var host = builder.Build();
        _ = PrintAsync(host.Services.GetRequiredService<IFailoverCluster>());
        await host.RunAsync();
    }

    /// <summary>Uses no periodic timer, which would dominate the CPU time of an idle member.</summary>
    private static async Task PrintAsync(IFailoverCluster cluster)
    {
        while (await Changes.Reader.WaitToReadAsync())
        {
            await Task.Delay(PrintInterval, TimeProvider.System);
            List<string> changes = [$"@{cluster.Coordinator}"];
            while (Changes.Reader.TryRead(out var change))
            {
                changes.Add(change);
            }

            await Console.Out.WriteLineAsync(string.Join(' ', changes));
        }
    }

    /// <summary>Does nothing while it leads.</summary>
    internal sealed class Work : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Changes.Writer.TryWrite($"+{leadership.Election}");
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Changes.Writer.TryWrite($"-{leadership.Election}");
        }
    }
}
