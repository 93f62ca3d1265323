using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Failover.Testing;

namespace Failover.IntegrationTests.Processes;

/// <summary>Three replicas join and leave a large group at once. The test requires an otherwise idle machine.</summary>
[Collection<MemberProcesses>]
public sealed class KeyBurstTests(ITestOutputHelper output) : IAsyncDisposable
{
    private static readonly string[] Replicas = ["n1", "n2", "n3"];
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(5);

    private static readonly string[] DefaultTimings = [];

    /// <summary>The manual's timings for up to 50,000 elections, whose GC pauses can end the default lease on a slow CPU.</summary>
    private static readonly string[] LongerTimings =
        ["--Failover:LeaseDuration=00:00:10", "--Failover:ElectionTimeoutLower=00:00:01", "--Failover:ElectionTimeoutUpper=00:00:02"];

    /// <summary>Restores the runtime's default, which the collection raises for short-lived processes.</summary>
    private static readonly ProcessSurroundings Optimizing =
        new() { Environment = new Dictionary<string, string> { ["DOTNET_TC_CallCountThreshold"] = "1e" } };

    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, ReservedPort> _voters = [];
    private readonly Dictionary<string, MemberProcess> _members = [];
    private readonly ConcurrentDictionary<string, Report> _reports = [];
    private readonly ConcurrentQueue<string> _log = [];
    private volatile int _elections;

    [IdleFact]
    public Task Voters_join_and_leave_10000_keys_without_losing_a_lease() => RunAsync(10_000, voters: Replicas, DefaultTimings);

    [IdleFact]
    public Task Voters_join_and_leave_49000_keys_without_losing_a_lease() => RunAsync(49_000, voters: Replicas, LongerTimings);

    [IdleFact]
    public Task Non_voting_members_join_and_leave_49000_keys_without_losing_a_lease() =>
        RunAsync(49_000, voters: ["voter"], DefaultTimings);

    [IdleFact]
    public async Task A_coordinator_change_during_a_SetAsync_of_49000_keys_costs_no_lease()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no signal that suspends a process.");
        await StartAsync(voters: Replicas, LongerTimings, useSetAsync: true);
        var lostAtStart = CountLost();

        await Task.WhenAll(SetKeysAsync(49_000), ReplaceCoordinatorAsync(servedKeys: 40_000));

        AssertNoneLostSince(lostAtStart);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members.Values)
        {
            await member.DisposeAsync();
        }

        foreach (var port in _voters.Values)
        {
            port.Dispose();
        }

        _directory.Dispose();
    }

    private async Task StartAsync(string[] voters, string[] timings, bool useSetAsync)
    {
        foreach (var voter in voters)
        {
            _voters[voter] = new ReservedPort();
        }

        foreach (var member in voters.Union(Replicas))
        {
            Start(member, timings, useSetAsync);
        }

        await Eventually.TrueAsync(() => _reports.Values.Count(report => report.Began > report.Lost) == _members.Count, Describe);

        // The members' warm-up would compete with the burst.
        await Task.Delay(TimeSpan.FromSeconds(4), TimeProvider.System, TestContext.Current.CancellationToken);
    }

    private async Task RunAsync(int keys, string[] voters, string[] timings)
    {
        await StartAsync(voters, timings, useSetAsync: false);
        var lostAtStart = CountLost();

        await SetKeysAsync(keys);
        await SetKeysAsync(0);
        await Eventually.TrueAsync("the elections have disappeared", async () =>
        {
            await _members["n1"].WriteLineAsync("count");
            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, TestContext.Current.CancellationToken);
            return _elections == _members.Count;
        });

        AssertNoneLostSince(lostAtStart);
    }

    /// <summary>Suspends the coordinator until it is replaced, as a long GC pause would.</summary>
    private async Task ReplaceCoordinatorAsync(int servedKeys)
    {
        var started = Stopwatch.GetTimestamp();
        while (_reports.Values.Sum(report => report.Serving) < servedKeys)
        {
            Assert.True(Stopwatch.GetElapsedTime(started) < HangTimeout, Describe());
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        MemberProcess? known = null;
        await Eventually.TrueAsync(() => _members.TryGetValue(_reports["n1"].Coordinator, out known), Describe);
        var coordinator = known!;
        var other = Replicas.First(name => name != coordinator.Name);
        coordinator.Send(ProcessSignal.Stop);
        try
        {
            await Eventually.TrueAsync(
                () => _reports[other].Coordinator is var next && next != coordinator.Name && _members.ContainsKey(next), Describe);
        }
        finally
        {
            coordinator.Send(ProcessSignal.Continue);
        }
    }

    private int CountLost() => _reports.Values.Sum(report => report.Lost);

    private void AssertNoneLostSince(int lostAtStart)
    {
        var lost = CountLost() - lostAtStart;
        output.WriteLine($"Unrelated leaderships lost: {lost}. {Describe()}");
        Assert.True(lost == 0, Describe());
    }

    private async Task SetKeysAsync(int keys)
    {
        var started = Stopwatch.GetTimestamp();
        await Task.WhenAll(Replicas.Select(name => _members[name].WriteLineAsync($"{keys}")));
        while (_reports.Values.Sum(report => report.Serving) != keys)
        {
            Assert.True(Stopwatch.GetElapsedTime(started) < HangTimeout, Describe());
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        var shares = string.Join(", ", Replicas.Select(name => _reports[name].Serving));
        output.WriteLine($"{keys} keys are served after {Stopwatch.GetElapsedTime(started).TotalSeconds:F1} s: {shares}");
    }

    private string Describe() => string.Join('\n', [.. _reports.Select(report => $"{report.Key}: {report.Value}"), .. _log.Take(50)]);

    private void Start(string name, string[] timings, bool useSetAsync)
    {
        string[] role = _voters.ContainsKey(name)
            ?
            [
                $"--Failover:DataDirectory={Path.Combine(_directory.FullName, name)}",
                .. _voters.Select(voter => $"--Failover:Members:{voter.Key}=127.0.0.1:{voter.Value.Number}"),
            ]
            : [$"--Failover:Join=127.0.0.1:{_voters.Values.First().Number}"];
        _members[name] = MemberProcess.Start(
            name,
            Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll"),
            [
                "burst",
                $"--UseSetAsync={useSetAsync}",
                "--Logging:LogLevel:Default=Warning",
                "--Logging:Console:FormatterName=systemd",
                "--Failover:WarmUp=true",
                $"--Failover:Member={name}",
                .. role,
                .. timings,
            ],
            line => Read(name, line),
            Optimizing);
    }

    private void Read(string member, string line)
    {
        switch (line.Split(' '))
        {
            case ["serving", var serving, var began, var lost, var coordinator]:
                _reports[member] = new Report(Parse(serving), Parse(began), Parse(lost), coordinator);
                break;
            case ["elections", var count]:
                _elections = Parse(count);
                break;
            default:
                _log.Enqueue($"{member}: {line}");
                break;
        }

        static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);
    }

    /// <summary>How many keys a member serves, and how many leaderships of its dedicated election have begun and ended.</summary>
    private sealed record Report(int Serving, int Began, int Lost, string Coordinator);
}
