using Failover.Chaos.Checks;
using Failover.Chaos.Faults;
using Failover.Chaos.Operators;
using Failover.Chaos.Plans;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>A cluster of real processes under load, with the operations that nemeses use. Not thread-safe.</summary>
internal sealed class Arena : IAsyncDisposable
{
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(2) * ChaosSettings.Pace;

    /// <summary>
    /// The time after a fault within which all members must agree on an active leader, including process startup. See
    /// <see cref="LoadAdjustedTimeout"/>.
    /// </summary>
    public static readonly TimeSpan SettleBound = TimeSpan.FromSeconds(30);

    /// <summary>Makes snapshots frequent in the rounds that test them.</summary>
    private const int EntriesPerSnapshot = 40;

    private static readonly TimeSpan StartBound = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan ExitBound = TimeSpan.FromSeconds(40);

    private readonly bool _hasOperators;
    private readonly PeriodicTimer _poll = new(TimeSpan.FromMilliseconds(20));
    private int _read;

    public Arena(Func<string, string, MemberPlace?> place, int size, RoundSettings round, params string[] settings)
    {
        _hasOperators = round.Approvals is not null;
        Hooks = new MemberHooks(round.Group == FaultGroup.Steps || round.Also.Contains(FaultGroup.Steps) ? EntriesPerSnapshot : 0);
        Cluster = new DispatchCluster(
            (name, directory) => Hooks.AddHook(name, directory, place(name, directory)),
            size,
            [
                "--TaskDispatch:AssignmentTime=00:00:03",
                "--Failover:Quarantine:AfterServiceFailure=00:00:02",
                "--Failover:Quarantine:AfterResignation=00:00:02",

                // The warm-up competes with renewals for the CPU. Its in-process cluster would trigger the failpoints of other groups.
                $"--Failover:WarmUp={round.Group == FaultGroup.Processors && !round.Also.Contains(FaultGroup.Steps)}",
                .. Timings(),
                .. settings,
            ]);
        Operators = new OperatorTeam(Cluster, new OperatorPlan(round.Approvals ?? 0, Cluster.Names), round.Seed);
        Feed = new TaskFeed(Cluster.Store, tasksPerSecond: 30, rounds: 1_000);
    }

    public DispatchCluster Cluster { get; }

    public ClusterView View { get; } = new();

    public MemberHooks Hooks { get; }

    public OperatorTeam Operators { get; }

    public LoadLog Load { get; } = new();

    public TaskFeed Feed { get; }

    public IReadOnlyList<string> Names => Cluster.Names;

    public int Majority => (Names.Count / 2) + 1;

    /// <summary>Whether members are allowed to exit, and are then restarted.</summary>
    public bool RestartsExited { get; set; }

    public int Kills { get; private set; }

    /// <summary>Starts the cluster, and waits for a leader.</summary>
    public async Task StartAsync()
    {
        await Cluster.Store.InitializeAsync(CancellationToken.None);
        Cluster.StartAll();
        var began = BootClock.NowNanoseconds;
        if (!await WaitAsync(() => Disagreement(began) is null, LoadAdjustedTimeout.Of(StartBound)))
        {
            throw new InvalidOperationException($"The cluster did not start. {Disagreement(BootClock.NowNanoseconds)}");
        }

        Feed.Start();
        StartOperators();
    }

    /// <summary>Returns the current leader, or null if none appears in time.</summary>
    public async Task<string?> LeaderAsync()
    {
        await WaitAsync(() => !View.HasEnded && Cluster.Running.Contains(View.Newest!.Member), LoadAdjustedTimeout.Of(SettleBound));
        return View.HasEnded ? null : View.Newest!.Member;
    }

    /// <summary>Returns the leader and the coordinator, which are different members if possible.</summary>
    public async Task<(string Leader, string Coordinator)> RolesAsync()
    {
        var leader = await LeaderAsync() ?? Names[0];
        var coordinator = await Cluster.FindCoordinatorAsync();

        // A coordinator that is also the leader may be about to transfer coordination.
        for (var tries = 0; tries < 20 && (coordinator is null || coordinator == leader); tries++)
        {
            await WaitAsync(() => false, TimeSpan.FromMilliseconds(100));
            coordinator = await Cluster.FindCoordinatorAsync() ?? coordinator;
            leader = await LeaderAsync() ?? leader;
        }

        return (leader, coordinator ?? Names.First(name => name != leader));
    }

    public void Kill(string member)
    {
        Kills++;
        Cluster.Member(member).Send(ProcessSignal.Kill);
    }

    public async Task KillAndWaitAsync(string member)
    {
        Kill(member);
        await Cluster.Member(member).Exited;
    }

    /// <summary>Counts a member that killed itself.</summary>
    public void CountKill() => Kills++;

    public void Send(string member, ProcessSignal signal) => Cluster.Member(member).Send(signal);

    /// <summary>Waits until a process exits. Returns false on timeout.</summary>
    public async Task<bool> WaitForExitAsync(string member)
    {
        try
        {
            await Cluster.Member(member).Exited.WaitAsync(LoadAdjustedTimeout.Of(ExitBound));
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    /// <summary>Restarts the processes that have exited or were killed.</summary>
    public async Task RestartAsync(params string[] members)
    {
        foreach (var member in members)
        {
            await Cluster.EndAsync(member);
            Cluster.Start(member);
        }
    }

    /// <summary>Requests a handover to the best candidate. The records show whether it took place.</summary>
    public async Task TryHandOverAsync(string leader, string? to = null)
    {
        try
        {
            using var response = await Cluster.Http(leader).PostAsync(new Uri(to is null ? "leadership/hand-over" : $"leadership/hand-over?to={to}", UriKind.Relative), null);
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            // The fault may prevent the member from responding.
        }
    }

    public Task PassAsync(TimeSpan time) => Task.Delay(time, TimeProvider.System);

    /// <summary>
    /// Waits until all members run and agree on a leader that has acted after the given time. Returns null, or the reason for a
    /// timeout. Operators are suspended meanwhile.
    /// </summary>
    public async Task<string?> SettleAsync(long afterNanoseconds)
    {
        if (await Operators.SuspendAsync() is { } reason)
        {
            return reason;
        }

        var began = BootClock.NowNanoseconds;
        var timeout = LoadAdjustedTimeout.Of(SettleBound);
        bool agree;
        do
        {
            if (RestartsExited)
            {
                await RestartAsync([.. Names.Except(Cluster.Running)]);
            }

            agree = await WaitAsync(
                () => Disagreement(afterNanoseconds) is null || (RestartsExited && Cluster.Running.Count() < Names.Count), timeout);
        }
        while (agree && Disagreement(afterNanoseconds) is not null && BootClock.NowNanoseconds - began < timeout.TotalMilliseconds * 1e6);

        if (Disagreement(afterNanoseconds) is not null)
        {
            return Disagreement(afterNanoseconds) ?? "The members agreed only after the timeout.";
        }

        StartOperators();
        return null;
    }

    /// <summary>Returns null if all members agree on a leader that has acted after the given time, and otherwise the reason.</summary>
    public string? Disagreement(long afterNanoseconds)
    {
        var running = Cluster.Running.ToHashSet();
        return View.Disagreement(
            Names.ToDictionary(name => name, name => running.Contains(name) ? Cluster.Member(name).Id : (int?)null), afterNanoseconds);
    }

    /// <summary>Whether a member's current process sees the newest leader.</summary>
    public bool Agrees(string member) => View.Agrees(member, Cluster.Member(member).Id);

    /// <summary>Reads the members' new records.</summary>
    public void Read()
    {
        Cluster.Records.Read();
        for (; _read < Cluster.Records.Lines.Count; _read++)
        {
            View.Take(Cluster.Records.Lines[_read]);
        }
    }

    /// <summary>Waits until the records satisfy a condition. Returns false on timeout.</summary>
    public async Task<bool> WaitAsync(Func<bool> holds, TimeSpan timeout)
    {
        var began = BootClock.NowNanoseconds;
        do
        {
            Read();
            if (holds())
            {
                return true;
            }
        }
        while (await _poll.WaitForNextTickAsync() && BootClock.NowNanoseconds - began < timeout.TotalMilliseconds * 1e6);

        return false;
    }

    private void StartOperators()
    {
        if (_hasOperators)
        {
            Operators.Start();
        }
    }

    /// <summary>The default timings, scaled by <see cref="ChaosSettings.Pace"/>.</summary>
    private static IEnumerable<string> Timings() => ChaosSettings.Pace == 1
        ? []
        : new (string Key, int Milliseconds)[]
        {
            ("LeaseDuration", 2_000), ("LeaseSafetyMargin", 200), ("RenewalInterval", 250), ("ElectionTimeoutLower", 150),
            ("ElectionTimeoutUpper", 300), ("RequestTimeout", 50), ("ConnectTimeout", 50),
        }.Select(timing => $"--Failover:{timing.Key}={TimeSpan.FromMilliseconds(timing.Milliseconds) * ChaosSettings.Pace:c}");

    public async ValueTask DisposeAsync()
    {
        await Load.DisposeAsync();
        await Operators.DisposeAsync();
        await Feed.DisposeAsync();
        await Cluster.DisposeAsync();
        Hooks.Dispose();
        _poll.Dispose();
    }
}
