using System.Collections.Concurrent;
using System.Diagnostics;
using Comparison.Faults;
using Comparison.Measuring;
using Comparison.Modes;
using Comparison.Replaying;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>One cluster running in one mode, with its workload, faults and measurements. Thread-safe.</summary>
internal sealed class Column : IAsyncDisposable
{
    public const int LeaseSeconds = 3;

    private const int Members = 3;

    /// <summary>
    /// Longer timeouts than the defaults, for up to nine processes and a browser on one small machine. The range of the election timeout is
    /// about as wide as the lease allows, so that two members rarely campaign at once.
    /// </summary>
    private static readonly string[] Timings =
    [
        $"--Failover:LeaseDuration={TimeSpan.FromSeconds(LeaseSeconds)}",
        "--Failover:ElectionTimeoutLower=00:00:00.300",
        "--Failover:ElectionTimeoutUpper=00:00:00.570",
        "--Failover:RequestTimeout=00:00:00.100",
        "--Failover:ConnectTimeout=00:00:00.100",
    ];

    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(200);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<string, string> _notes = new();
    private readonly ConcurrentDictionary<string, ProcessInstance> _processes = new();
    private readonly ConcurrentQueue<long> _failedHandovers = new();
    private readonly RecordFollower _records;
    private readonly ClusterClient _client;
    private readonly FenceSwitch _fence;
    private readonly Workload _workload;
    private TaskFeed? _feed;
    private TaskVerdict? _finished;
    private Task _watching = Task.CompletedTask;
    private LeaderSpan? _lastLogged;
    private long _doneBefore;

    public Column(PromotionMode mode, Workload workload)
    {
        Mode = mode;
        _workload = workload;
        Cluster = new DispatchCluster(
            Members, Links, [$"--Failover:ClusterId={mode.Key}", "--TaskDispatch:RecordDetails=true", .. Timings, .. mode.Settings]);
        _fence = new FenceSwitch(Cluster.ConnectionString);
        Counter = new WorkCounter(Cluster.ConnectionString);
        _records = new RecordFollower(Cluster.RecordDirectory);
        _client = new ClusterClient(Cluster, name => Note(name) is not ("frozen" or "partitioned" or "down"));
        State = new ReportedState(Members, Log);
        Faults = new FaultInjector(this);
    }

    public PromotionMode Mode { get; }

    public LinkTable Links { get; } = new();

    public DispatchCluster Cluster { get; }

    public LeadershipLedger Ledger { get; } = new();

    public RaftHistory Raft { get; } = new();

    public WorkLog Work { get; } = new();

    public FaultInjector Faults { get; }

    public EventLog Log { get; } = new();

    public RejectionLog Rejections { get; } = new();

    /// <summary>The cluster's state as of the last poll.</summary>
    public ReportedState State { get; }

    /// <summary>The task counts since the cluster started, as of the last sample.</summary>
    public WorkCounter Counter { get; }

    /// <summary>How many tasks were done since the counters began, as of the last sample.</summary>
    public long Done => Counter.Done - _doneBefore;

    /// <summary>Measures how overloaded the machine is.</summary>
    public TimerDelay TimerDelay { get; } = new(WatchInterval);

    /// <summary>The total CPU time of the running members.</summary>
    public TimeSpan ProcessorTime => TimeSpan.FromTicks(Cluster.Running.Sum(name => ProcessorTimeOf(Cluster.Member(name).Id).Ticks));

    /// <summary>The time at which the counters started.</summary>
    public long CountedFrom { get; private set; }

    /// <summary>The current leadership, or null.</summary>
    public LeaderSpan? Leader => Ledger.Spans() is [.., { Ended: null } last] ? last : null;

    /// <summary>Starts the processes and waits until the cluster is healthy.</summary>
    /// <exception cref="DispatchClusterException">A member exited, or the wait timed out.</exception>
    public async Task StartAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        await Cluster.Store.InitializeAsync(cancellationToken);
        Directory.CreateDirectory(Cluster.RecordDirectory);
        foreach (var name in Cluster.Names)
        {
            Start(name);
        }

        Log.Add("Three members are starting");
        _watching = Task.WhenAll(
            RepeatAsync(WatchInterval, WatchAsync),
            RepeatAsync(SampleInterval, SampleAsync),
            RepeatAsync(SampleInterval, PollAsync));
        await WaitUntilHealthyAsync(patience, cancellationToken);
    }

    /// <summary>Waits until the cluster is healthy.</summary>
    /// <exception cref="DispatchClusterException">A member exited, or the wait timed out.</exception>
    public async Task WaitUntilHealthyAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(WatchInterval);
        var deadline = BootClock.NowNanoseconds + patience.TotalNanoseconds;
        while (!State.IsHealthy)
        {
            await timer.WaitForNextTickAsync(cancellationToken);
            Cluster.ThrowIfAnyExited();
            if (BootClock.NowNanoseconds > deadline)
            {
                throw new DispatchClusterException(
                    $"The cluster '{Mode.Title}' is not ready after {patience.TotalSeconds} s: {State.Problem}." +
                    Cluster.DescribeLastLines());
            }
        }
    }

    /// <summary>Starts or restarts the workload.</summary>
    public void StartWork()
    {
        _feed ??= new TaskFeed(Cluster.Store, _workload.TasksPerSecond, _workload.HashRounds);
        _feed.Start();
    }

    /// <summary>Resets the counters.</summary>
    public void StartCounters()
    {
        CountedFrom = BootClock.NowNanoseconds;
        Work.Forget(CountedFrom);
        _doneBefore += Done;
        Log.Add("Measurement started");
    }

    /// <summary>Fills any vacancy, then resets the fence, the counters and the cluster's count of automatic promotions.</summary>
    public async Task StartOverAsync(CancellationToken cancellationToken)
    {
        await FillVacancyAsync(cancellationToken);
        await SetFenceAsync(isOn: true, cancellationToken);
        if (State.Policy is { } policy)
        {
            await _client.SetPolicyAsync(policy, "the comparison starts over", cancellationToken);
        }

        Log.Clear();
        StartCounters();
    }

    /// <summary>
    /// Stops the workload and waits until all acknowledged tasks are done or progress stalls. Returns the change since the last call.
    /// </summary>
    public async Task<TaskVerdict> FinishWorkAsync(TimeSpan patience)
    {
        var (before, now) = (_finished, await _feed!.FinishAsync(patience));
        _finished = now;
        return before is null ? now : now.Since(before);
    }

    /// <summary>Starts or restarts a member.</summary>
    public void Start(string name)
    {
        Cluster.Start(name);
        var process = Cluster.Member(name);
        var instance = new ProcessInstance(name, process.Id);
        _processes[name] = instance;
        _ = NoteEndAsync();

        async Task NoteEndAsync()
        {
            await process.Exited;
            Ledger.Exited(instance, BootClock.NowNanoseconds);
        }
    }

    /// <summary>Returns the first Raft election after a fault in the period, or null.</summary>
    public Replay? FindReplay(long from, long until) => ReplayBuilder.Build(Cluster.Names, Raft.Events, Ledger.Spans(), from, until);

    /// <summary>Returns a member's current or last process.</summary>
    public ProcessInstance Instance(string name) => _processes[name];

    /// <summary>Returns the label of the fault that is applied to a member, or null.</summary>
    public string? Note(string name) => _notes.GetValueOrDefault(name);

    /// <summary>Labels a member with a fault, or removes the label. The time, in nanoseconds, defaults to now.</summary>
    public void Note(string name, string? note, long? at = null)
    {
        if (note != Note(name))
        {
            Raft.AddFault(name, note, at ?? BootClock.NowNanoseconds);
        }

        if (note is null)
        {
            _notes.TryRemove(name, out _);
        }
        else
        {
            _notes[name] = note;
        }
    }

    /// <summary>Sends an operator's decision to the cluster. <c>isByClass</c> is true if a majority of the phones made it.</summary>
    public async Task<Decision> DecideAsync(
        string action, long request, int revision, string reason, CancellationToken cancellationToken, bool isByClass = false)
    {
        // The cluster accepts a decision only on the current revision, so a successful one concerns this candidate.
        var (candidate, sentAt) = (State.Request?.Candidate, BootClock.NowNanoseconds);
        var decision = await _client.DecideAsync(action, request, revision, reason, cancellationToken);
        if (decision.Done && action == "reject" && candidate is not null)
        {
            Rejections.Add(candidate, isByClass, sentAt);
        }

        var subject = candidate is null ? $"Request {request}" : $"Request {request} to promote {candidate}";
        return Logged(decision, $"{subject} was {(action == "approve" ? "approved" : "rejected")}", $"Could not {action} the request");
    }

    /// <summary>Turns the database's fencing on or off.</summary>
    public async Task SetFenceAsync(bool isOn, CancellationToken cancellationToken)
    {
        if (isOn != _fence.IsOn)
        {
            await _fence.SetAsync(isOn, cancellationToken);
            Log.Add(isOn ? "Fence on: the database rejects stale terms" : "Fence off: the database accepts writes in any term");
        }
    }

    /// <summary>Promotes a member manually to fill a vacancy.</summary>
    public async Task<Decision> PromoteAsync(string member, CancellationToken cancellationToken)
    {
        var decision = await _client.PromoteAsync(member, State.Term, "chosen on the comparison's page", cancellationToken);
        return Logged(decision, $"An operator promoted {member}", $"Could not promote {member}");
    }

    /// <summary>Hands the leadership over to another member, as an operator does.</summary>
    public async Task<Decision> HandOverAsync(string reason, CancellationToken cancellationToken)
    {
        Ledger.PlanEnd(BootClock.NowNanoseconds);
        var term = Leader?.Term ?? 0;
        var decision = await _client.HandOverAsync(term, reason, cancellationToken);
        if (!decision.Done)
        {
            Ledger.CancelPlannedEnd(term);
            _failedHandovers.Enqueue(BootClock.NowNanoseconds);
        }

        return Logged(decision, "The handover is complete", "The handover failed");
    }

    /// <summary>Whether a handover failed during a period in nanoseconds.</summary>
    public bool HadFailedHandover(long from, long until) => _failedHandovers.Any(at => at >= from && at <= until);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        if (_feed is not null)
        {
            await _feed.DisposeAsync();
        }

        _client.Dispose();
        await Cluster.DisposeAsync();
        _stop.Dispose();
    }

    private Decision Logged(Decision decision, string success, string failure)
    {
        Log.Add(decision.Done ? success : $"{failure}: {decision.Message}");
        return decision;
    }

    private async Task FillVacancyAsync(CancellationToken cancellationToken)
    {
        foreach (var name in Cluster.Names)
        {
            if (Leader is not null || (await PromoteAsync(name, cancellationToken)).Done)
            {
                return;
            }
        }
    }

    private static TimeSpan ProcessorTimeOf(int process)
    {
        try
        {
            using var found = Process.GetProcessById(process);
            return found.TotalProcessorTime;
        }
        catch (Exception error) when (error is ArgumentException or InvalidOperationException)
        {
            // The process has just exited.
            return TimeSpan.Zero;
        }
    }

    private Task WatchAsync(CancellationToken cancellationToken)
    {
        TimerDelay.RecordWakeUp(BootClock.NowNanoseconds);
        var lines = _records.ReadNew();
        Ledger.Add(lines);
        Raft.Add(lines);
        var leader = Leader;
        if (leader?.Term != _lastLogged?.Term || leader?.Instance != _lastLogged?.Instance)
        {
            Log.Add(leader is null ? "No leader" : $"{leader.Instance.Member} is the leader in term {leader.Term}");
            _lastLogged = leader;
        }

        return Task.CompletedTask;
    }

    private async Task SampleAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Counter.UpdateAsync(_feed?.Acknowledged ?? 0, cancellationToken);
            Work.Add(new WorkSample(BootClock.NowNanoseconds, _feed?.Generated ?? 0, Counter.Done));
        }
        catch (System.Data.Common.DbException)
        {
            // The database is locked, so skip this sample.
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken) =>
        State.Update(await _client.StatusAsync(cancellationToken), BootClock.NowNanoseconds);

    private async Task RepeatAsync(TimeSpan interval, Func<CancellationToken, Task> act)
    {
        using var timer = new PeriodicTimer(interval);
        try
        {
            while (await timer.WaitForNextTickAsync(_stop.Token))
            {
                await act(_stop.Token);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
        }
    }
}
