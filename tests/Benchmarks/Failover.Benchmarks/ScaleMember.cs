using System.Collections.Concurrent;
using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks;

/// <summary>A member of many elections. It prints the leaderships that it gains (+) and loses (-), several per line.</summary>
internal static class ScaleMember
{
    private static readonly TimeSpan PrintInterval = TimeSpan.FromMilliseconds(10);
    private static readonly ConcurrentQueue<string> Changes = new();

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
        using var timer = new Timer(_ => Print(), null, PrintInterval, PrintInterval);
        await builder.Build().RunAsync();
    }

    private static void Print()
    {
        List<string> changes = [];
        while (Changes.TryDequeue(out var change))
        {
            changes.Add(change);
        }

        if (changes.Count > 0)
        {
            Console.Out.WriteLine(string.Join(' ', changes));
        }
    }

    /// <summary>Does nothing while it leads.</summary>
    internal sealed class Work : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Changes.Enqueue($"+{leadership.Election}");
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Changes.Enqueue($"-{leadership.Election}");
        }
    }
}
