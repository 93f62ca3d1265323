using System.Globalization;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.HostChild;

/// <summary>
/// Leads an election that only this member has, alongside a group whose number of keys is read from each line of standard input. Regularly
/// prints how many keys it serves, how many leaderships of its dedicated election have begun and ended, and the coordinator.
/// </summary>
internal sealed class BurstHost : IElectionKeySource
{
    private const string Group = "tenant";

    private volatile int _keys;
    private int _serving;
    private int _began;
    private int _lost;

    public static async Task<int> RunAsync(string[] args)
    {
        var burst = new BurstHost();
        var builder = Host.CreateApplicationBuilder(args);
        var own = $"own-{builder.Configuration["Failover:Member"]}";
        builder.Services.AddSingleton(burst);
        var failover = builder.Services.AddFailover(builder.Configuration)
            .AddElection(own)
            .AddLeaderService<OwnService>(own)
            .AddElectionGroup(Group)
            .AddLeaderService<KeyService>(Group);
        var usesSetAsync = builder.Configuration["UseSetAsync"] == bool.TrueString;
        if (!usesSetAsync)
        {
            failover.UseKeys<BurstHost>(Group, TimeSpan.FromSeconds(2));
        }

        using var host = builder.Build();
        await host.StartAsync();

        var cluster = host.Services.GetRequiredService<IFailoverCluster>();
        using var reports = TimeProvider.System.CreateTimer(
            _ => burst.Report(cluster), null, TimeSpan.Zero, TimeSpan.FromMilliseconds(100));
        while (Console.In.ReadLine() is { } line)
        {
            if (line == "count")
            {
                Console.WriteLine($"elections {host.Services.GetRequiredService<IFailoverOperations>().Status.Elections.Count}");
            }
            else
            {
                burst._keys = int.Parse(line, CultureInfo.InvariantCulture);
                if (usesSetAsync)
                {
                    var keys = await burst.GetKeysAsync(CancellationToken.None);
                    await host.Services.GetRequiredService<IElectionGroups>().SetAsync(Group, keys);
                }
            }
        }

        await host.StopAsync();
        return 0;
    }

    public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyCollection<string>>([.. Enumerable.Range(0, _keys).Select(key => $"customer-{key}")]);

    private static async Task WaitAsync(CancellationToken lost) =>
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private void Report(IFailoverCluster cluster) => Console.WriteLine(
        $"serving {Volatile.Read(ref _serving)} {Volatile.Read(ref _began)} {Volatile.Read(ref _lost)} {cluster.Coordinator ?? "none"}");

    private sealed class OwnService(BurstHost burst) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Interlocked.Increment(ref burst._began);
            await WaitAsync(lost);
            Interlocked.Increment(ref burst._lost);
        }
    }

    private sealed class KeyService(BurstHost burst) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            Interlocked.Increment(ref burst._serving);
            await WaitAsync(lost);
            Interlocked.Decrement(ref burst._serving);
        }
    }
}
