using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using Failover.Testing;
using Failover.Transport;

namespace Failover.IntegrationTests.Processes;

/// <summary>
/// Voters and any non-voting members, as processes whose thread pools can be starved. Each member leads a dedicated election, and some are
/// candidates in <see cref="SharedElection"/>.
/// </summary>
internal sealed class StarvingCluster : IAsyncDisposable
{
    public const string SharedElection = "shared";

    /// <summary>A lease that outlasts the stalls of a busy machine, and is still shorter than the starvation in any test.</summary>
    public static readonly string[] TolerantSettings =
    [
        "--Failover:LeaseDuration=00:00:04",
        "--Failover:ElectionTimeoutLower=00:00:00.5",
        "--Failover:ElectionTimeoutUpper=00:00:00.7",
        "--Failover:RequestTimeout=00:00:00.15",
        "--Failover:ConnectTimeout=00:00:00.15",
    ];

    /// <summary>How long the log must stay unchanged before no entry is assumed to be in progress.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(1.5);

    /// <summary>The processes run these builds in turn, to compare or mix releases (tests/README.md).</summary>
    private static readonly string[] Builds = Environment.GetEnvironmentVariable("FAILOVER_TEST_STARVATION_BUILDS") is { Length: > 0 } set
        ? set.Split(Path.PathSeparator)
        : [AppContext.BaseDirectory];

    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, ReservedPort> _ports = [];
    private readonly Dictionary<string, VoterProxy> _proxies = [];
    private readonly Dictionary<string, MemberProcess> _processes = [];
    private readonly ConcurrentDictionary<string, View> _views = [];
    private readonly ConcurrentDictionary<string, PoolState> _pools = [];
    private readonly ConcurrentDictionary<(string Process, string Election, long Term), ReportedLeadership> _leaderships = [];
    private readonly ConcurrentQueue<string> _log = [];
    private readonly ConcurrentDictionary<string, int> _commandsDone = [];
    private readonly Dictionary<string, int> _ownElections = [];
    private readonly HashSet<string> _candidates = [];
    private TestAuthority? _authority;

    private enum PoolState
    {
        Free,
        Starving,
        Recovering,
        NotStarved,
        NoProgress,
    }

    public int VoterCount { get; init; } = 3;

    /// <summary>Whether voters have dedicated elections, which keeps a coordinator that leads from stepping down.</summary>
    public bool VotersLead { get; init; } = true;

    /// <summary>The round-trip time that a proxy in front of each voter adds, or null for direct connections.</summary>
    public TimeSpan? RoundTrip { get; init; }

    public string[] Settings { get; init; } = TolerantSettings;

    public string Host { get; init; } = "127.0.0.1";

    public bool UsesTls { get; init; }

    public string[] Voters => [.. Enumerable.Range(1, VoterCount).Select(number => $"v{number}")];

    /// <summary>The processes that are running.</summary>
    public string[] Running => [.. _processes.Keys];

    public string Coordinator => _views[Running[0]].Coordinator;

    /// <summary>The leaderships that running processes hold.</summary>
    public ReportedLeadership[] Held => [.. _leaderships.Values.Where(each => each.IsHeld && _processes.ContainsKey(each.Process))];

    public ReportedLeadership? SharedLeader => Held.Where(each => each.Election == SharedElection).MaxBy(each => each.Term);

    public void StartVoters(bool areCandidates = false)
    {
        foreach (var voter in Voters)
        {
            _ports[voter] = new ReservedPort();
            if (RoundTrip is { } roundTrip)
            {
                _proxies[voter] = new VoterProxy(_ports[voter].Number, roundTrip);
            }
        }

        string[] members = [.. Voters.Select(voter => $"--Failover:Members:{voter}={AddressOf(voter)}")];
        foreach (var voter in Voters)
        {
            string[] listening = RoundTrip is null ? [] : [$"--Failover:ListenAddress={Host}:{_ports[voter].Number}"];
            string[] role = [$"--Failover:DataDirectory={_directory.PathOf(voter)}", $"--Own={VotersLead}", .. members, .. listening];
            Start(voter, areCandidates, ownElections: VotersLead ? 1 : 0, role);
        }
    }

    /// <summary>Starts a process with one or more non-voting members.</summary>
    public void Join(string name, bool isCandidate = false, int copies = 1)
    {
        var addresses = Voters.Select((voter, place) => $"--Failover:Join:{place}={AddressOf(voter)}");
        Start(name, isCandidate, ownElections: copies, [$"--Copies={copies}", .. addresses]);
    }

    /// <summary>Waits until every election has a leader, and all processes have had the same coordinator and log for a while.</summary>
    public async Task SettleAsync()
    {
        View? agreed = null;
        var since = 0L;
        await UntilAsync(() =>
        {
            var current = FindAgreedView();
            if (current is null || current != agreed)
            {
                (agreed, since) = (current, TimeProvider.System.GetTimestamp());
            }

            return TimeProvider.System.GetElapsedTime(since) >= QuietPeriod;
        });
    }

    /// <summary>Sends one of the commands of <c>StarvingHost</c>, without waiting for its effect.</summary>
    public Task SendAsync(string process, string command) => _processes[process].WriteLineAsync(command);

    /// <summary>Sends a command, and waits until the process reports that it is done.</summary>
    public async Task ExecuteAsync(string process, string command)
    {
        var before = _commandsDone.GetValueOrDefault(process);
        await SendAsync(process, command);
        await UntilAsync(() => _commandsDone.GetValueOrDefault(process) > before);
    }

    /// <summary>Caps the thread pools of the processes, so that not even a timer fires. Returns when no worker is left.</summary>
    public async Task StarveAsync(TimeSpan length, params string[] processes)
    {
        foreach (var process in processes)
        {
            _pools[process] = PoolState.Free;
            await SendAsync(process, $"starve {(int)length.TotalMilliseconds}");
        }

        await UntilAsync(() => processes.All(process => _pools[process] != PoolState.Free));
    }

    public Task EndFloodAsync(IEnumerable<string> processes) => Task.WhenAll(processes.Select(process => SendAsync(process, "end-flood")));

    public bool IsStarving(string process) => _pools.GetValueOrDefault(process) == PoolState.Starving;

    /// <summary>Waits for the end of every starvation, and checks that each pool was as starved or as slow as requested.</summary>
    public async Task UntilStarvationEndsAsync()
    {
        await UntilAsync(() => !Running.Any(IsStarving));
        Assert.DoesNotContain(PoolState.NotStarved, _pools.Values);
        Assert.DoesNotContain(PoolState.NoProgress, _pools.Values);
    }

    public async Task KillAsync(string process)
    {
        _processes.Remove(process, out var killed);
        await killed!.DisposeAsync();
    }

    /// <summary>Resets the connection of a member to the coordinator. Requires a <see cref="RoundTrip"/>.</summary>
    public void ResetSessionOf(string member) =>
        Assert.True(_proxies[Coordinator].Reset(member, StreamKind.Session), $"{member} has no session connection.\n{Describe()}");

    /// <summary>Resets the connection on which a non-voting member receives the state. Requires a <see cref="RoundTrip"/>.</summary>
    public void ResetStateConnectionOf(string member) =>
        Assert.True(_proxies.Values.Any(proxy => proxy.Reset(member, StreamKind.State)), $"{member} follows no voter.\n{Describe()}");

    public Task UntilAsync(Func<bool> condition) => Eventually.TrueAsync(condition, Describe);

    public bool IsStillHeld(ReportedLeadership leadership) =>
        _leaderships[(leadership.Process, leadership.Election, leadership.Term)].IsHeld;

    /// <summary>Returns the next leadership of the election in which a leader service started, or null.</summary>
    public ReportedLeadership? FindSuccessor(ReportedLeadership leadership) =>
        _leaderships.Values.Where(each => each.Election == leadership.Election && each.Term > leadership.Term).MinBy(each => each.Term);

    /// <summary>Asserts that the leaderships have never ended.</summary>
    public void AssertStillHeld(IReadOnlyCollection<ReportedLeadership> leaderships)
    {
        Assert.NotEmpty(leaderships);
        var lost = leaderships.Where(each => !IsStillHeld(each)).ToArray();
        Assert.True(lost.Length == 0, $"Lost: {string.Join(", ", lost.Select(each => each.Election))}\n{Describe()}");
    }

    /// <summary>Asserts that each term had one leader, and began after the earlier terms of its election had ended.</summary>
    public void AssertNoOverlap()
    {
        foreach (var election in _leaderships.Values.GroupBy(each => each.Election))
        {
            var terms = election.OrderBy(each => each.Term).ToArray();
            foreach (var (earlier, later) in terms.Zip(terms.Skip(1)))
            {
                Assert.True(earlier.Term < later.Term && earlier.LastHeldAt < later.BeganAt, $"{earlier} overlaps {later}\n{Describe()}");
            }
        }
    }

    public string Describe() => string.Join('\n', [.. _views.Select(view => $"{view}"), .. _log.TakeLast(150)]);

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes.Values)
        {
            await process.DisposeAsync();
        }

        foreach (var proxy in _proxies.Values)
        {
            await proxy.DisposeAsync();
        }

        foreach (var port in _ports.Values)
        {
            port.Dispose();
        }

        _directory.Dispose();
    }

    private static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);

    private string AddressOf(string voter) => $"{Host}:{_proxies.GetValueOrDefault(voter)?.Port ?? _ports[voter].Number}";

    private View? FindAgreedView()
    {
        var elections = Running.Sum(process => _ownElections[process]) + (Running.Any(_candidates.Contains) ? 1 : 0);
        var views = Running.Select(process => _views.GetValueOrDefault(process)).Distinct().ToArray();
        return Held.Length == elections && views is [{ Coordinator: not "-" } agreed] ? agreed : null;
    }

    private void Start(string name, bool isCandidate, int ownElections, string[] role)
    {
        var build = Builds[_processes.Count % Builds.Length];
        _ownElections[name] = ownElections;
        if (isCandidate)
        {
            _candidates.Add(name);
        }

        _processes[name] = MemberProcess.Start(
            name,
            Path.Combine(build, "Failover.HostChild.dll"),
            [
                "starving",
                $"--Failover:Member={name}",
                "--Failover:WarmUp=false",
                $"--Shared={isCandidate}",
                .. role,
                .. Settings,
                .. UsesTls ? IssueCertificate(name) : [],
            ],
            line => Read(name, line));
    }

    private string[] IssueCertificate(string member)
    {
        _authority ??= new TestAuthority();
        var (authority, certificate) = (_directory.PathOf($"{member}-ca.crt"), _directory.PathOf($"{member}.pfx"));
        File.WriteAllText(authority, _authority.Root.ExportCertificatePem());
        File.WriteAllBytes(certificate, _authority.Issue($"failover://failover/{member}").Export(X509ContentType.Pkcs12));
        return [$"--Failover:Tls:Authority={authority}", $"--Failover:Tls:Certificate={certificate}"];
    }

    private void Read(string process, string line)
    {
        switch (line.Split(' '))
        {
            case ["view", var coordinator, var index]:
                _views[process] = new View(coordinator, Parse(index));
                return;
            case ["leadership", var election, var term, var isHeld, var beganAt, var lastHeldAt]:
                _leaderships[(process, election, Parse(term))] =
                    new ReportedLeadership(process, election, Parse(term), bool.Parse(isHeld), Parse(beganAt), Parse(lastHeldAt));
                return;
            case ["done"]:
                _commandsDone.AddOrUpdate(process, 1, (_, count) => count + 1);
                break;
            case ["starving"]:
                _pools[process] = PoolState.Starving;
                break;
            case ["recovering"]:
                _pools[process] = PoolState.Recovering;
                break;
            case ["no-progress"]:
                _pools[process] = PoolState.NoProgress;
                break;
            case ["not-starved"]:
                _pools[process] = PoolState.NotStarved;
                break;
        }

        _log.Enqueue($"{process}: {line}");
    }

    private sealed record View(string Coordinator, long Index);
}
