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
/// Runs a member that leads a dedicated election, unless <c>--Own=false</c>. With <c>--Shared=true</c> it is a candidate in the election
/// <c>shared</c>, which needs <c>--Approvals=COUNT</c>. With <c>--Copies=COUNT</c> it runs that many members. Each line of standard input
/// is a command. Commands and reports use dedicated threads.
/// </summary>
internal sealed class StarvingHost(PoolFlood flood)
{
    private const string Shared = "shared";

    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<Leadership, Observation> _leaderships = [];
    private readonly PoolBacklog _backlog = new();

    public static async Task<int> RunAsync(string[] args)
    {
        using var flood = new PoolFlood();
        var program = new StarvingHost(flood);
        var settings = new ConfigurationBuilder().AddCommandLine(args).Build();
        var name = settings["Failover:Member"];
        var hosts = Enumerable.Range(0, settings.GetValue("Copies", 1))
            .Select(copy => program.Build(args, copy == 0 ? name! : $"{name}-{copy}"))
            .ToArray();
        await Task.WhenAll(hosts.Select(host => host.StartAsync()));

        var operations = hosts[0].Services.GetRequiredService<IFailoverOperations>();
        new Thread(() => program.Report(operations)) { IsBackground = true }.Start();
        await Task.Factory.StartNew(
            () => program.ReadCommands(operations), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Task.WhenAll(hosts.Select(host => host.StopAsync()));
        return 0;
    }

    private static OperatorNote NoteOf(string actor) => new(actor, Reason: null, $"{Guid.NewGuid()}", Method: "token");

    /// <summary>Prints <c>done</c> if the command took effect, and otherwise the reason.</summary>
    private static async Task ExecuteAsync(IFailoverOperations operations, OperatorCommand command)
    {
        var result = await operations.ExecuteAsync(command);
        Console.WriteLine(result.Done ? "done" : $"{result.Outcome}: {result.Message}");
    }

    private static async Task ApproveAsync(IFailoverOperations operations, string actor)
    {
        await foreach (var _ in operations.WatchAsync())
        {
            if (operations.FindElection(Shared)?.Request is { Candidate: not null } request)
            {
                await ExecuteAsync(
                    operations, new OperatorCommand.Approve(Shared, request.Number, request.Revision, null, Force: false, NoteOf(actor)));
                return;
            }
        }
    }

    private void ReadCommands(IFailoverOperations operations)
    {
        while (Console.In.ReadLine() is { } line)
        {
            switch (line.Split(' '))
            {
                case ["starve", var milliseconds]:
                    PoolStarver.Starve(TimeSpan.FromMilliseconds(int.Parse(milliseconds, CultureInfo.InvariantCulture)));
                    break;
                case ["backlog", var milliseconds]:
                    _backlog.Begin(TimeSpan.FromMilliseconds(int.Parse(milliseconds, CultureInfo.InvariantCulture)));
                    break;
                case ["flood"]:
                    flood.Begin();
                    break;
                case ["flood-when-elected"]:
                    flood.BeginWhenElected();
                    break;
                case ["end-flood"]:
                    flood.End();
                    _backlog.End();
                    break;
                case ["hand-over", .. var target]:
                    _ = ExecuteAsync(operations, new OperatorCommand.HandOverLeadership(Shared, target.FirstOrDefault(), NoteOf("alice")));
                    break;
                case ["approve", var actor]:
                    _ = ApproveAsync(operations, actor);
                    break;
                default:
                    throw new InvalidOperationException($"Unknown command '{line}'.");
            }
        }

        flood.End();
        _backlog.End();
    }

    private IHost Build(string[] args, string member)
    {
        // Without the defaults, whose file watchers are limited in number.
        var builder = Host.CreateEmptyApplicationBuilder(new() { Args = [.. args, $"--Failover:Member={member}"] });
        builder.Logging.AddSystemdConsole(console => console.TimestampFormat = "HH:mm:ss.fff ");
        builder.Logging.AddProvider(flood);
        builder.Services.AddSingleton(this);
        var failover = builder.Services.AddFailover(builder.Configuration);
        if (builder.Configuration.GetValue("Own", true))
        {
            var own = $"own-{member}";
            failover.AddElection(own).AddLeaderService<ObservedService>(own);
        }

        if (builder.Configuration.GetValue<bool>("Shared"))
        {
            failover.AddElection(Shared, RequireApprovals).AddLeaderService<ObservedService>(Shared);
        }

        return builder.Build();

        void RequireApprovals(ElectionOptions election)
        {
            if (builder.Configuration.GetValue<int>("Approvals") is > 0 and var approvals)
            {
                election.Promotion.Policy = PromotionPolicy.OperatorApprovedName;
                election.Promotion.Approvals = approvals;
            }
        }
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
