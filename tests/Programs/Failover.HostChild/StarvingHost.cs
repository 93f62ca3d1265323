using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Failover.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.HostChild;

/// <summary>
/// Runs a member that leads a dedicated election, and with <c>--Shared=true</c> is a candidate in the election <c>shared</c>. With
/// <c>--Copies=COUNT</c> it runs that many members. Each line of standard input starves the thread pool for that many milliseconds.
/// Commands and reports use dedicated threads.
/// </summary>
internal sealed class StarvingHost
{
    private const string Shared = "shared";

    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<Leadership, Observation> _leaderships = [];

    public static async Task<int> RunAsync(string[] args)
    {
        var program = new StarvingHost();
        var settings = new ConfigurationBuilder().AddCommandLine(args).Build();
        var name = settings["Failover:Member"];
        var hosts = Enumerable.Range(0, settings.GetValue("Copies", 1))
            .Select(copy => program.Build(args, copy == 0 ? name! : $"{name}-{copy}"))
            .ToArray();
        await Task.WhenAll(hosts.Select(host => host.StartAsync()));

        var operations = hosts[0].Services.GetRequiredService<IFailoverOperations>();
        new Thread(() => program.Report(operations)) { IsBackground = true }.Start();
        await Task.Factory.StartNew(ReadCommands, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Task.WhenAll(hosts.Select(host => host.StopAsync()));
        return 0;
    }

    private static void ReadCommands()
    {
        while (Console.In.ReadLine() is { } line)
        {
            PoolStarver.Starve(TimeSpan.FromMilliseconds(int.Parse(line, CultureInfo.InvariantCulture)));
        }
    }

    private IHost Build(string[] args, string member)
    {
        // Without the defaults, whose file watchers are limited in number.
        var builder = Host.CreateEmptyApplicationBuilder(new() { Args = [.. args, $"--Failover:Member={member}"] });
        builder.Logging.AddSystemdConsole(console => console.TimestampFormat = "HH:mm:ss.fff ");
        builder.Services.AddSingleton(this);
        var failover = builder.Services.AddFailover(builder.Configuration);
        var own = $"own-{member}";
        failover.AddElection(own).AddLeaderService<ObservedService>(own);
        if (builder.Configuration.GetValue<bool>("Shared"))
        {
            failover.AddElection(Shared).AddLeaderService<ObservedService>(Shared);
        }

        return builder.Build();
    }

    /// <summary>Prints each leadership until it has ended, followed by the member's view of the cluster.</summary>
    private void Report(IFailoverOperations operations)
    {
        while (true)
        {
            foreach (var (leadership, seen) in _leaderships)
            {
                // Read first, so that the leadership was certainly held at this time.
                var now = Stopwatch.GetTimestamp();
                var isHeld = leadership.IsHeld;
                if (isHeld)
                {
                    seen.LastHeldAt = now;
                }
                else
                {
                    _leaderships.TryRemove(leadership, out _);
                }

                Console.WriteLine($"leadership {leadership.Election} {leadership.Term} {isHeld} {seen.BeganAt} {seen.LastHeldAt}");
            }

            var status = operations.Status;
            Console.WriteLine($"view {status.Coordinator ?? "-"} {status.Index}");
#pragma warning disable RS0030 // A timer would need the thread pool.
            Thread.Sleep(ReportInterval);
#pragma warning restore RS0030
        }
    }

    /// <summary>Timestamps of the system's monotonic clock, which all processes share.</summary>
    private sealed class Observation
    {
        public long BeganAt { get; } = Stopwatch.GetTimestamp();

        public long LastHeldAt { get; set; }
    }

    private sealed class ObservedService(StarvingHost program) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            program._leaderships[leadership] = new Observation();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
