using System.Collections.Concurrent;
using System.Diagnostics;
using Failover.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.HostChild;

/// <summary>
/// Runs a candidate of the election <c>work</c>, and lowers its own limits on a command from standard input. With <c>--Stuck=true</c>, the
/// service ignores its token. It is ready when it sees <c>--Candidates=COUNT</c> candidates. Commands and reports use dedicated threads,
/// which start before any limit.
/// </summary>
internal sealed class LimitedHost(bool isStuck, int candidates)
{
    private const string Election = "work";
    private const int PoolThreads = 8;

    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentDictionary<Leadership, Observation> _runs = [];

    private bool IsStuck => isStuck;

    public static async Task<int> RunAsync(string[] args)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { Args = args });
        var program = new LimitedHost(builder.Configuration.GetValue<bool>("Stuck"), builder.Configuration.GetValue<int>("Candidates"));
        if (builder.Configuration.GetValue<bool>("FixedPool"))
        {
            await FillPoolAsync();
        }

        builder.Logging.AddSystemdConsole(console => console.TimestampFormat = "HH:mm:ss.fff ");
        builder.Services.AddSingleton(program);
        builder.Services.AddFailover(builder.Configuration).AddElection(Election).AddLeaderService<ObservedService>(Election);
        var host = builder.Build();
        var election = host.Services.GetRequiredService<ILeaderElection>();
        var operations = host.Services.GetRequiredService<IFailoverOperations>();
        new Thread(() => program.Report(operations)) { IsBackground = true }.Start();
        new Thread(() => ReadCommands(election)) { IsBackground = true }.Start();
        await host.RunAsync();
        return Environment.ExitCode;
    }

    /// <summary>Starts all threads that the pool may have, because the runtime can abort if it fails to add one.</summary>
    private static async Task FillPoolAsync()
    {
        ThreadPool.SetMinThreads(PoolThreads, 1);
        ThreadPool.SetMaxThreads(PoolThreads, PoolThreads);
        using var all = new Barrier(PoolThreads);
        await Task.WhenAll(Enumerable.Range(0, PoolThreads).Select(_ => Task.Run(all.SignalAndWait)));
    }

    private static void ReadCommands(ILeaderElection election)
    {
        var limits = new ResourceLimits();
        while (Console.In.ReadLine() is { } line)
        {
            switch (line.Split(' '))
            {
                case ["limit", var shortage]:
                    var isLimited = shortage == "Threads" ? limits.ForbidThreads() : limits.ForbidHandles();
                    Console.WriteLine(isLimited ? "limited" : "The limit has no effect.");
                    break;
                case ["lift"]:
                    limits.Restore();
                    Console.WriteLine("lifted");
                    break;
                case ["hand-over", var target]:
                    // The test repeats a handover that is rejected.
                    _ = election.HandOverAsync(target);
                    break;
            }
        }

        // The test has ended.
        Environment.Exit(0);
    }

    /// <summary>Prints each run until its token is cancelled.</summary>
    private void Report(IFailoverOperations operations)
    {
        var isReady = false;
        while (true)
        {
            foreach (var (leadership, seen) in _runs)
            {
                // Read first, so that the token was certainly not cancelled at this time.
                var now = Stopwatch.GetTimestamp();
                var hasEnded = leadership.Token.IsCancellationRequested;
                if (hasEnded)
                {
                    _runs.TryRemove(leadership, out _);
                }
                else
                {
                    seen.LastAt = now;
                }

                Console.WriteLine($"work {leadership.Term} {seen.StartedAt} {seen.LastAt} {hasEnded}");
            }

            if (!isReady && operations.FindElection(Election)?.Candidates.Count >= candidates)
            {
                isReady = true;
                Console.WriteLine("ready");
            }

#pragma warning disable RS0030 // A timer would need the thread pool.
            Thread.Sleep(ReportInterval);
#pragma warning restore RS0030
        }
    }

    private sealed class Observation
    {
        public long StartedAt { get; } = Stopwatch.GetTimestamp();

        public long LastAt { get; set; }
    }

    private sealed class ObservedService(LimitedHost program) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            program._runs[leadership] = new Observation();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, program.IsStuck ? CancellationToken.None : lost);
        }
    }
}
