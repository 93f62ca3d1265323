using Demo.Faults;
using TaskDispatch;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Demo;

/// <summary>Runs the demo unattended: injects four faults in sequence and reports the results.</summary>
internal sealed class Script(DispatchCluster cluster, Narrator narrator)
{
    private const double TasksPerSecond = 50;
    private const int HashRounds = 2_000;

    /// <summary>The maximum CPU usage of all members together, in cores, that counts as idle.</summary>
    private const double IdleShare = 0.4;

    /// <summary>The maximum CPU usage, in cores, of one standby that processes tasks and has finished compiling.</summary>
    private const double WarmStandbyShare = 0.25;

    /// <summary>The sampling interval, which is longer than any pause within a warm-up.</summary>
    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RestartWarmUpTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Runs the demo and returns true if every invariant held.</summary>
    public async Task<bool> RunAsync()
    {
        var faults = new FaultInjector(cluster, narrator);
        await StartAsync(faults);
        narrator.Say("Waiting a few seconds for the members to warm up.");
        await SettleAsync();
        await WaitForWarmUpAsync(cluster.Names, IdleShare, WaitTimeout);
        await using var feed = new TaskFeed(cluster.Store, TasksPerSecond, HashRounds);
        feed.Start();

        List<FaultOutcome> outcomes = [];
        foreach (var (title, fault) in new (string, Func<Task<FaultOutcome>>)[]
        {
            ("The leader is killed", faults.KillLeaderAsync),
            ("The leader hangs", faults.PauseLeaderAsync),
            ("The leader is stopped for maintenance", faults.StopLeaderAsync),
            ("The coordinator is killed", () => KillCoordinatorAsync(faults, restarted: outcomes[^1].From)),
        })
        {
            await SettleAsync();
            narrator.Chapter(title);
            outcomes.Add(await fault());
        }

        narrator.Chapter("Results");
        var verdict = await feed.FinishAsync(WaitTimeout);
        narrator.Results(outcomes);
        narrator.Tasks(verdict);
        var violations = Violations(verdict);
        narrator.Verdict(violations);
        return violations.Count == 0;
    }

    public async Task StartAsync(FaultInjector faults)
    {
        narrator.Chapter("Three processes, one leader");
        await cluster.Store.InitializeAsync(CancellationToken.None);
        var at = BootClock.NowNanoseconds;
        cluster.StartAll();
        narrator.Begin(
            $"{string.Join(", ", cluster.Names)} start with process IDs " +
            $"{string.Join(", ", cluster.Names.Select(name => cluster.Member(name).Id))}");
        await faults.FirstLeaderAsync();
        narrator.Tell(at, cluster.Records.Lines);
    }

    private async Task<FaultOutcome> KillCoordinatorAsync(FaultInjector faults, string restarted)
    {
        // The next coordinator needs this member's vote. If it is still compiling, the election can take longer than the leader's lease.
        narrator.Say($"Waiting up to {RestartWarmUpTimeout.TotalSeconds} s for {restarted} to warm up after its restart.");
        await WaitForWarmUpAsync([restarted], WarmStandbyShare, RestartWarmUpTimeout);
        return await faults.KillCoordinatorAsync(restart: false);
    }

    /// <summary>
    /// Waits until the members have JIT-compiled the failover path, which they do soon after startup. They share this machine's CPUs, so a
    /// fault during the warm-up would only measure CPU contention.
    /// </summary>
    private async Task WaitForWarmUpAsync(IReadOnlyList<string> members, double maxCores, TimeSpan timeout)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (TimeProvider.System.GetElapsedTime(started) < timeout)
        {
            var before = ProcessorTime();
            await Task.Delay(SampleInterval, TimeProvider.System);
            if (ProcessorTime() - before < SampleInterval * maxCores)
            {
                return;
            }
        }

        TimeSpan ProcessorTime() => members.Select(cluster.Member).Where(member => !member.HasExited)
            .Aggregate(TimeSpan.Zero, (sum, member) => sum + member.ProcessorTime);
    }

    private List<string> Violations(TaskVerdict verdict)
    {
        cluster.Records.Read();
        List<string> violations = [.. RecordChecker.Check(TaskDispatchOptions.Election, cluster.Records.Lines).Violations];
        if (verdict.Lost > 0)
        {
            violations.Add($"{verdict.Lost} acknowledged tasks have no result.");
        }

        if (verdict.Counts.RecordedTwice > 0)
        {
            violations.Add($"{verdict.Counts.RecordedTwice} results were recorded twice.");
        }

        return violations;
    }

    /// <summary>Lets the cluster work undisturbed, so that the user can read the output and members can become candidates again.</summary>
    private static Task SettleAsync() => Task.Delay(TimeSpan.FromSeconds(2.5), TimeProvider.System);
}
