using System.Collections.Concurrent;
using System.Diagnostics;
using Failover.Chaos.Rounds;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Operators;

/// <summary>
/// Operators that send commands continuously and concurrently through several members. Before a progress check, they resolve the
/// outcome of every command and restore the election to a state in which it can make progress.
/// </summary>
internal sealed class OperatorTeam : IAsyncDisposable
{
    private static readonly string[] Names = ["alice", "bob", "carol"];
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan AuditInterval = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The number of members that must respond for their audit trails to be compared.</summary>
    private const int MinMembersToCompare = 2;

    private readonly ConcurrentQueue<OperatorCall> _calls = [];
    private readonly ConcurrentDictionary<string, long> _outcomes = [];
    private readonly ConcurrentQueue<string> _violations = [];
    private readonly DispatchCluster _cluster;
    private readonly OperatorClient _client;
    private readonly OperatorPlan _plan;
    private readonly Random _random;
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;
    private int _repeated;

    public OperatorTeam(DispatchCluster cluster, OperatorPlan plan, int seed)
    {
        _cluster = cluster;
        _client = new OperatorClient(cluster);
        _plan = plan;
        _random = new Random(seed);
        Audit = new AuditFollower(cluster);
    }

    public IReadOnlyCollection<OperatorCall> Calls => _calls;

    public AuditFollower Audit { get; }

    /// <summary>The number of commands with each outcome.</summary>
    public IReadOnlyDictionary<string, long> Outcomes => _outcomes;

    /// <summary>The violations that the operators detected.</summary>
    public IReadOnlyCollection<string> Violations => _violations;

    /// <summary>The number of completed commands that were repeated to compare the responses.</summary>
    public int Repeated => _repeated;

    /// <summary>Starts or resumes the operators.</summary>
    public void Start()
    {
        if (_stop is not null)
        {
            return;
        }

        _stop = new CancellationTokenSource();
        var stop = _stop.Token;
        var first = _plan.SetPolicy(Names[0], _plan.Policy(_random));
        _running = Task.WhenAll(
            [
                ExecuteAsync(first, Any(_random)),
                RepeatAsync(AuditInterval, random => Audit.ReadNewAsync(Any(random)), stop),
                .. Names.Select(name => RepeatAsync(Interval, random => WorkAsync(name, random), stop)),
            ]);
    }

    /// <summary>
    /// Stops the operators, resolves the outcome of every command, and leaves the election automatic and unpaused, with no member
    /// drained. Returns what did not complete in time, or null.
    /// </summary>
    public async Task<string?> SuspendAsync()
    {
        if (_stop is null)
        {
            return null;
        }

        await StopAsync();
        OperatorCall[] last =
        [
            .. _calls.Where(call => call.Outcome is null),
            _plan.SetPolicy(Names[0], OperatorPlan.Automatic()),
            new OperatorCall(Names[0], "resume", null, []),
            .. _cluster.Names.Select(member => new OperatorCall(Names[0], "undrain", member, [])),
        ];
        var began = BootClock.NowNanoseconds;
        var timeout = LoadAdjustedTimeout.Of(Arena.SettleBound).TotalMilliseconds * 1e6;
        using var timer = new PeriodicTimer(RetryInterval);
        foreach (var call in last)
        {
            while (true)
            {
                // A command that was not applied is sent with a new key. One that may have been applied is retried with the same key.
                var now = call.Outcome == OutcomeNames.Unavailable ? new OperatorCall(call.Actor, call.Verb, call.Subject, call.Body) : call;
                await ExecuteAsync(now, Any(_random));
                if (now.Outcome is not (null or OutcomeNames.Unavailable))
                {
                    break;
                }

                if (BootClock.NowNanoseconds - began > timeout)
                {
                    return $"no member responded to the operators' {now}.";
                }

                await timer.WaitForNextTickAsync();
            }
        }

        return null;
    }

    /// <summary>Sends one command, and records its outcome.</summary>
    public async Task ExecuteAsync(OperatorCall call, string member)
    {
        if (call.Attempts == 0)
        {
            _calls.Enqueue(call);
        }

        var (outcome, _) = await _client.SendAsync(call, member);
        _outcomes.AddOrUpdate($"operator: {call.Verb}: {outcome}", 1, (_, count) => count + 1);
    }

    /// <summary>Makes the leader resign through an operator command, under any policy.</summary>
    public Task ResignAsync(string member) => ExecuteAsync(new OperatorCall(Names[^1], "resign", null, []), member);

    /// <summary>Runs <c>remove</c> or <c>add</c> for a voter, and returns the outcome, or null on timeout.</summary>
    public async Task<string?> ChangeVotersAsync(string verb, string subject)
    {
        var call = new OperatorCall(Names[^1], verb, subject, []);
        var began = Stopwatch.StartNew();
        for (var tries = 0; call.Outcome is null or OutcomeNames.Unavailable && began.Elapsed < LoadAdjustedTimeout.Of(Arena.SettleBound); tries++)
        {
            // A command that was not applied is sent with a new key. One that may have been applied is retried with the same key.
            call = call.Outcome is null ? call : new OperatorCall(call.Actor, verb, subject, []);
            await ExecuteAsync(call, _cluster.Names[tries % _cluster.Names.Count]);
            await Task.Delay(RetryInterval, TimeProvider.System);
        }

        return call.Outcome;
    }

    /// <summary>Returns the voters that a member reports, or null if it does not respond.</summary>
    public async Task<IReadOnlyList<string>?> VotersAsync(string member) =>
        (await _client.GetClusterAsync(member, Names[^1]))?["members"]?.AsArray()
            .Where(seen => (bool?)seen!["isJoined"] != true).Select(seen => (string)seen!["name"]!).ToList();

    /// <summary>
    /// Reads the rest of the audit trail, compares it between members, and returns how many responded. Retries until the timeout while
    /// fewer than two respond, because a busy member's first response can be slow.
    /// </summary>
    public async Task<int> ReadAuditAsync(TimeSpan timeout)
    {
        var sinceFirst = Stopwatch.StartNew();
        int responded;
        do
        {
            responded = 0;
            foreach (var member in _cluster.Names)
            {
                responded += await Audit.CompareAsync(member) ? 1 : 0;
            }
        }
        while (responded < MinMembersToCompare && sinceFirst.Elapsed < timeout);

        return responded;
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    private async Task StopAsync()
    {
        if (_stop is { } stop)
        {
            await stop.CancelAsync();
            _stop = null;
            await _running;
            stop.Dispose();
        }
    }

    private string Any(Random random) => _cluster.Names[random.Next(_cluster.Names.Count)];

    private async Task RepeatAsync(TimeSpan interval, Func<Random, Task> act, CancellationToken stop)
    {
        var random = new Random(_random.Next());
        using var timer = new PeriodicTimer(interval);
        try
        {
            while (await timer.WaitForNextTickAsync(stop))
            {
                await act(random);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
        }
    }

    private async Task WorkAsync(string name, Random random)
    {
        if (await _client.GetElectionAsync(Any(random), name) is not { } seen)
        {
            return;
        }

        var call = _plan.Choose(name, seen, random);
        await ExecuteAsync(call, Any(random));
        if (call.Outcome is { } first && first != OutcomeNames.Unavailable && random.Next(8) == 0)
        {
            await RepeatAsync(call, Any(random));
        }
    }

    /// <summary>Checks at-most-once semantics: a repeated command must get the original response.</summary>
    private async Task RepeatAsync(OperatorCall call, string member)
    {
        var (outcome, message) = await _client.SendAsync(call, member);
        if (outcome is OutcomeNames.Unknown or OutcomeNames.Unavailable)
        {
            return;
        }

        Interlocked.Increment(ref _repeated);
        if (outcome != call.Outcome || message != call.Message)
        {
            _violations.Enqueue(
                $"At most once: {call} returned '{call.Outcome}: {call.Message}', but its retry returned '{outcome}: {message}'.");
        }
    }
}
