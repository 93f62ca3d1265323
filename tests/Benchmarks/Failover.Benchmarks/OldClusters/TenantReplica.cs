using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Benchmarks.OldClusters;

/// <summary>
/// A non-voting member with one leader service per tenant. It prints <c>joined</c> when it has the state and a session, becomes a
/// candidate after a line of input, and then prints <c>registered</c>. It also prints how many of its services have begun and ended.
/// </summary>
internal static class TenantReplica
{
    public const string Group = "tenant";

    private static int Begun;
    private static int Ended;

    public static IEnumerable<string> Keys(int count) => Enumerable.Range(1, count).Select(number => $"customer-{number}");

    public static async Task RunAsync(int tenants, string[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddEnvironmentVariables().AddCommandLine(settings);
        builder.Logging.SetMinimumLevel(BenchMember.Level).AddSimpleConsole(options => options.SingleLine = true);

        // Without balancing, every service that ends has lost its leadership.
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
            .AddElectionGroup(Group, election => election.AutoBalance = false)
            .AddLeaderService<Work>(Group);
        using var host = builder.Build();
        await host.StartAsync();
        var cluster = host.Services.GetRequiredService<IFailoverCluster>();
        await cluster.WatchMembersAsync().FirstAsync(members => members.Any(member => member.Name == cluster.Member));
        await Console.Out.WriteLineAsync("joined");
        await Console.In.ReadLineAsync();
        BenchMember.EndWithInput();
        await host.Services.GetRequiredService<IElectionGroups>().SetAsync(Group, Keys(tenants));
        await Console.Out.WriteLineAsync("registered");

        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (await timer.WaitForNextTickAsync())
        {
            await Console.Out.WriteLineAsync($"services {Volatile.Read(ref Begun)} {Volatile.Read(ref Ended)}");
        }
    }

    internal sealed class Work : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Interlocked.Increment(ref Begun);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Interlocked.Increment(ref Ended);
        }
    }
}
