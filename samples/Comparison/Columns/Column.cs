using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.Versioning;
using System.Text.Json;
using Comparison.Faults;
using Comparison.Measuring;
using Comparison.Modes;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>One cluster running in one mode, with its workload, faults and measurements. Thread-safe.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class Column : IAsyncDisposable
{
    private const int Members = 3;
    private const int MaxHappenings = 60;

    /// <summary>
    /// Longer timeouts than the defaults, for up to nine processes and a browser on one small machine. All columns use the same values.
    /// </summary>
    private static readonly string[] Timings =
    [
        "--Failover:LeaseDuration=00:00:03",
        "--Failover:ElectionTimeoutLower=00:00:00.400",
        "--Failover:ElectionTimeoutUpper=00:00:00.500",
        "--Failover:RequestTimeout=00:00:00.130",
        "--Failover:ConnectTimeout=00:00:00.130",
    ];

    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(200);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<string, string> _notes = new();
    private readonly ConcurrentDictionary<string, ProcessLife> _lives = new();
    private readonly ConcurrentQueue<Happening> _happenings = new();
    private readonly RecordFollower _records;
    private readonly ClusterClient _client;
    private readonly FenceSwitch _fence;
    private readonly Workload _workload;
    private readonly long _began = BootClock.NowNanoseconds;
    private TaskFeed? _feed;
    private TaskVerdict? _finished;
    private Task _watching = Task.CompletedTask;
    private LedSpan? _lastTold;
    private GoodOrder? _order;
    private long _doneBefore;
    private int _replacedBefore;
    private long _refusedBefore;

    public Column(PromotionMode mode, Workload workload)
    {
        Mode = mode;
        _workload = workload;
        Cluster = new DispatchCluster(Members, Links, [$"--Failover:ClusterId={mode.Key}", .. Timings, .. mode.Settings]);
        _fence = new FenceSwitch(Cluster.ConnectionString);
        _records = new RecordFollower(Cluster.RecordDirectory);
        _client = new ClusterClient(Cluster, name => Note(name) is not ("frozen" or "cut off" or "down"));
        Faults = new FaultInjector(this);
    }

    public PromotionMode Mode { get; }

    public LinkTable Links { get; } = new();

    public DispatchCluster Cluster { get; }

    public LeadershipLedger Ledger { get; } = new();

    public WorkLog Work { get; } = new();

    public FaultInjector Faults { get; }

    /// <summary>The latest cluster status, or null before the first response.</summary>
    public JsonElement? Status { get; private set; }

    /// <summary>The open promotion request as of the last poll, or null.</summary>
    public OpenRequest? Request { get; private set; }

    /// <summary>The most recently closed request, or null.</summary>
    public OpenRequest? LastRequest { get; private set; }

    /// <summary>The members that can be promoted manually after all candidates were rejected, or null in any other state.</summary>
    public IReadOnlyList<string>? Seat { get; private set; }

    /// <summary>The latest task counts, or null before the first sample.</summary>
    public WorkCount? Counted { get; private set; }

    /// <summary>How many tasks were done since the counters began, as of the last sample.</summary>
    public long Done => (Counted?.Counts.Done ?? 0) - _doneBefore;

    /// <summary>The number of results recorded by replaced leaders since the counters started. With fencing, this is 0.</summary>
    public int RecordedByReplaced => _fence.RecordedByReplaced - _replacedBefore;

    /// <summary>The number of writes from replaced leaders that the database has rejected since the counters started.</summary>
    public long RefusedWrites => (Counted?.Counts.RefusedWrites ?? 0) - _refusedBefore;

    /// <summary>Measures how overloaded the machine is.</summary>
    public Lateness Lateness { get; } = new(WatchInterval);

    /// <summary>The event log, oldest first.</summary>
    public IEnumerable<Happening> Happenings => _happenings;

    /// <summary>How long the cluster has been healthy and unchanged, or zero if it is not healthy.</summary>
    public TimeSpan CalmFor =>
        _order is { } order ? TimeSpan.FromMicroseconds((BootClock.NowNanoseconds - order.Since) / 1e3) : TimeSpan.Zero;

    /// <summary>
    /// Whether the leader is also the coordinator. One crash would affect both roles, so the coordinator steps down after ten seconds.
    /// </summary>
    public bool IsLedByCoordinator => _order is { Standing: var standing } && standing.Leader == standing.Coordinator;

    /// <summary>Describes why the cluster is not healthy, or is empty if it is.</summary>
    public string Lacks { get; private set; } = "its members start";

    /// <summary>The total CPU time of the running members.</summary>
    public TimeSpan ProcessorTime => TimeSpan.FromTicks(Cluster.Running.Sum(name => ProcessorTimeOf(Cluster.Member(name).Id).Ticks));

    /// <summary>The time at which the counters started.</summary>
    public long CountedFrom { get; private set; }

    /// <summary>The current term as reported by the cluster. During a vacancy, this is the last leader's term.</summary>
    public long Term => Status is { } status && Find(status, "elections", 0) is { } election ? election.GetProperty("term").GetInt64() : 0;

    /// <summary>The current leadership, or null.</summary>
    public LedSpan? Leader => Ledger.Spans() is [.., { Ended: null } last] ? last : null;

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

        Say("three members are started");
        _watching = Task.WhenAll(
            RepeatAsync(WatchInterval, WatchAsync),
            RepeatAsync(SampleInterval, SampleAsync),
            RepeatAsync(SampleInterval, AskAsync));
        await WaitForOrderAsync(patience, cancellationToken);
    }

    /// <summary>Waits until the cluster is healthy.</summary>
    /// <exception cref="DispatchClusterException">A member exited, or the wait timed out.</exception>
    public async Task WaitForOrderAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(WatchInterval);
        var deadline = BootClock.NowNanoseconds + patience.TotalNanoseconds;
        while (_order is null)
        {
            await timer.WaitForNextTickAsync(cancellationToken);
            Cluster.EnsureNobodyEnded();
            if (BootClock.NowNanoseconds > deadline)
            {
                throw new DispatchClusterException(
                    $"The cluster '{Mode.Title}' is not ready after {patience.TotalSeconds} s: {Lacks}.{Cluster.DescribeLastLines()}");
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
        _replacedBefore += RecordedByReplaced;
        _refusedBefore += RefusedWrites;
        Say("the counters begin");
    }

    /// <summary>Fills any vacancy, then resets the counters and the cluster's count of automatic promotions.</summary>
    public async Task StartOverAsync(CancellationToken cancellationToken)
    {
        await FillSeatAsync(cancellationToken);
        if (Status is { } status && Find(status, "elections", 0) is { } election && election.TryGetProperty("policy", out var policy))
        {
            await _client.SetPolicyAsync(policy, "the comparison starts over", cancellationToken);
        }

        _happenings.Clear();
        LastRequest = null;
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
        var life = new ProcessLife(name, process.Id);
        _lives[name] = life;
        _ = NoteEndAsync();

        async Task NoteEndAsync()
        {
            await process.Exited;
            Ledger.Gone(life, BootClock.NowNanoseconds);
        }
    }

    /// <summary>Returns a member's current or last process.</summary>
    public ProcessLife Life(string name) => _lives[name];

    /// <summary>Returns the label of the fault that is applied to a member, or null.</summary>
    public string? Note(string name) => _notes.GetValueOrDefault(name);

    public void Note(string name, string? note)
    {
        if (note is null)
        {
            _notes.TryRemove(name, out _);
        }
        else
        {
            _notes[name] = note;
        }
    }

    /// <summary>Adds an entry to the event log.</summary>
    /// <param name="text">What happened.</param>
    /// <param name="isOfFault">Whether the entry reveals the current fault.</param>
    public void Say(string text, bool isOfFault = false)
    {
        _happenings.Enqueue(new Happening((BootClock.NowNanoseconds - _began) / 1e9, text, isOfFault));
        while (_happenings.Count > MaxHappenings)
        {
            _happenings.TryDequeue(out _);
        }
    }

    /// <summary>Sends an operator's decision to the cluster.</summary>
    public async Task<Decision> DecideAsync(string verb, long request, int revision, string reason, CancellationToken cancellationToken)
    {
        var decision = await _client.DecideAsync(verb, request, revision, reason, cancellationToken);
        Say($"{(decision.Done ? verb == "approve" ? "approved" : "rejected" : $"{verb} did nothing")}: {decision.Message}");
        return decision;
    }

    /// <summary>Turns the database's fencing on or off.</summary>
    public async Task SetFenceAsync(bool isOn, CancellationToken cancellationToken)
    {
        await _fence.SetAsync(isOn, cancellationToken);
        Say(isOn ? "the database compares terms again" : "the database accepts writes in any term");
    }

    /// <summary>Promotes a member manually to fill a vacancy.</summary>
    public async Task<Decision> PromoteAsync(string member, CancellationToken cancellationToken)
    {
        var decision = await _client.PromoteAsync(member, Term, "chosen on the comparison's page", cancellationToken);
        Say($"{(decision.Done ? "promoted" : "promote did nothing")}: {decision.Message}");
        return decision;
    }

    /// <summary>Hands the leadership over to another member, as before a planned stop.</summary>
    public async Task<Decision> HandOverAsync(CancellationToken cancellationToken)
    {
        var decision = await _client.HandOverAsync(Leader?.Term ?? 0, "a planned stop follows", cancellationToken);
        Say($"{(decision.Done ? "handed over" : "hand-over did nothing")}: {decision.Message}");
        return decision;
    }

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

    private async Task FillSeatAsync(CancellationToken cancellationToken)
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
        Lateness.Woke(BootClock.NowNanoseconds);
        Ledger.Add(_records.ReadNew());
        var leader = Leader;
        if (leader?.Term != _lastTold?.Term || leader?.Life != _lastTold?.Life)
        {
            Say(leader is null ? "nobody leads" : $"{leader.Life.Member} leads in term {leader.Term}");
            _lastTold = leader;
        }

        return Task.CompletedTask;
    }

    private async Task SampleAsync(CancellationToken cancellationToken)
    {
        // Read the acknowledged count first, so that a task acknowledged in between does not appear to be lost.
        var acknowledged = _feed?.Acknowledged ?? 0;
        try
        {
            var counts = await Cluster.Store.CountAsync(cancellationToken);
            Counted = new WorkCount(counts, acknowledged);
            await _fence.CountAsync(cancellationToken);
            Work.Add(new WorkSample(BootClock.NowNanoseconds, _feed?.Brought ?? 0, counts.Done));
        }
        catch (System.Data.Common.DbException)
        {
            // The database is locked, so skip this sample.
        }
    }

    private async Task AskAsync(CancellationToken cancellationToken)
    {
        var answers = await _client.StatusAsync(cancellationToken);
        var standing = ClusterStanding.Of(answers, Members);
        Lacks = ClusterStanding.Lacks(answers, Members);
        _order = standing is null ? null : standing == _order?.Standing ? _order : new GoodOrder(standing, BootClock.NowNanoseconds);
        if (answers is not [var status, ..])
        {
            return;
        }

        Status = status;
        var election = Find(status, "elections", 0);
        Seat = EmptySeat.Of(status);
        var request =
            election is { } asking && asking.TryGetProperty("request", out var found) && found.ValueKind == JsonValueKind.Object
            ? (JsonElement?)found
            : null;
        var before = Request;
        Request = request is { } body ? ToRequest(body, before) : null;
        if (before is not null && Request?.Number != before.Number)
        {
            LastRequest = before;
        }

        if (Request is { } opened && opened.Number != before?.Number)
        {
            Say($"promotion request {opened.Number} waits for an operator");
        }
    }

    private static OpenRequest ToRequest(JsonElement body, OpenRequest? before)
    {
        var number = body.GetProperty("number").GetInt64();
        return new OpenRequest(
            number,
            body.GetProperty("revision").GetInt32(),
            body.TryGetProperty("candidate", out var candidate) && candidate.ValueKind == JsonValueKind.Object,
            before?.Number == number ? before.SeenAt : BootClock.NowNanoseconds,
            body);
    }

    private static JsonElement? Find(JsonElement element, string list, int index) =>
        element.TryGetProperty(list, out var items) && items.GetArrayLength() > index ? items[index] : null;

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

    private sealed record GoodOrder(ClusterStanding Standing, long Since);
}
