using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Failover.Configuration;
using Failover.Raft;
using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>Real members in one process, with data directories that are deleted at the end.</summary>
internal sealed class DotNextCluster : IRaftCluster
{
    private readonly TempDirectory _root = new();
    private readonly TimeSpan _electionTimeout;
    private readonly Dictionary<string, EndPoint> _addresses;
    private readonly MemberNetwork _network = new();
    private readonly Signal _changed = new();
    private readonly List<MemberView> _processes = [];
    private readonly Dictionary<string, MemberView> _views = [];
    private readonly ConcurrentDictionary<string, RaftLog> _logs = new();
    private readonly List<RaftLog> _startedLogs = [];
    private readonly Dictionary<string, MemberNetwork.Port> _ports = [];

    // Many members share this process, and their flushes block threads.
    static DotNextCluster() => ThreadPool.SetMinThreads(64, 64);

    /// <param name="size">The number of members.</param>
    /// <param name="electionTimeout">The lower election timeout.</param>
    public DotNextCluster(int size, TimeSpan electionTimeout)
    {
        _electionTimeout = electionTimeout;
        Members = [.. Enumerable.Range(0, size).Select(place => ((char)('a' + place)).ToString())];
        _addresses = Members.ToDictionary(member => member, member => (EndPoint)new DnsEndPoint(member, 7101));
    }

    public IReadOnlyList<string> Members { get; }

    public int Attempts => 6;

    public IReadOnlyList<MemberView> Processes => _processes;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async Task StartAsync(string member)
    {
        var view = new MemberView(member, _changed.Raise);
        _processes.Add(view);
        _views[member] = view;
        var port = _ports[member] = _network.Join(member);
        var log = new RaftLog(
            SettingsOf(member),
            view,
            view,
            port,
            (_, _) => Task.CompletedTask,
            TestEpochs.Create(),
            RaftLogReportAttribute.CreateLogger(member),
            TimeProvider.System);
        _logs[member] = log;
        _startedLogs.Add(log);
        await log.StartAsync(Token);
    }

    public async Task CrashAsync(string member)
    {
        _logs.TryRemove(member, out var log);

        // Disconnect it first, so that it sends nothing while it shuts down.
        var silenced = Members.Where(other => other != member)
            .SelectMany(other => new[] { (From: member, To: other), (From: other, To: member) })
            .Where(direction => _network.Reaches(direction.From, direction.To)).ToArray();
        Array.ForEach(silenced, direction => Cut(direction.From, direction.To));
        _ports[member].Dispose();
        await log!.DisposeAsync();
        Array.ForEach(silenced, direction => Heal(direction.From, direction.To));
    }

    public void Cut(string from, string to) => _network.Cut(from, to);

    /// <summary>Partitions members and closes their channels, so that no request to them has to time out first.</summary>
    public void Disconnect(params string[] members)
    {
        this.Isolate(members);
        Array.ForEach(members, _network.Break);
    }

    public void Heal(string from, string to) => _network.Heal(from, to);

    public Task ResignAsync(string member) => _logs[member].ResignAsync(Token);

    public PendingResult Propose(string member, string entry, long raftTerm) => Track(async () =>
    {
        try
        {
            await _logs[member].ProposeAsync(Encoding.UTF8.GetBytes(entry), raftTerm, Token);
            return true;
        }
        catch (NotCoordinatorException)
        {
            return false;
        }
    });

    public PendingResult Confirm(string member, long raftTerm) => Track(() => _logs[member].ConfirmLeadershipAsync(raftTerm, true, Token));

    public MemberView View(string member) => _views[member];

    public RaftLog LogOf(string member) => _logs[member];

    public HardState HardStateOf(string member)
    {
        var (raftTerm, vote) = HardStateFile.Read(Path.Combine(SettingsOf(member).DataDirectory, "promise"))!;
        return new HardState(
            raftTerm, Members.FirstOrDefault(name => RaftMember.IdOf(name).ToString().Equals(vote, StringComparison.OrdinalIgnoreCase)));
    }

    public async Task MissElectionsAsync(string member, int terms)
    {
        var settings = SettingsOf(member);
        await using var log = await OpenLog.OpenAsync(
            settings, new MemberView(member, static () => { }), TestEpochs.Create(), () => long.MaxValue, _ => { }, Token);
        for (var count = 0; count < terms; count++)
        {
            await ((DotNext.Net.Cluster.Consensus.Raft.IPersistentState)log.Storage)
                .IncrementTermAsync(RaftMember.IdOf(member), Token);
        }

        await log.Storage.PersistHardStateAsync(Token);
    }

    /// <summary>Elects a member in a cluster whose election timeouts are too long to expire.</summary>
    public async Task<(string Name, long RaftTerm)> ElectAsync(string member)
    {
        _logs[member].Node.Campaign();
        return await this.LeaderAsync(member);
    }

    public Task UntilAsync(Func<bool> condition, string what) => _changed.UntilAsync(condition, what);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_logs.Values.Select(log => log.DisposeAsync().AsTask()));

        // Deleting the files of an open log could throw, which would replace the test's own failure.
        if (_startedLogs.TrueForAll(log => log.HasClosed))
        {
            _root.Dispose();
        }
    }

    private PendingResult Track(Func<Task<bool>> operation)
    {
        var result = new PendingResult();
        _ = WaitAsync();
        return result;

        async Task WaitAsync()
        {
            try
            {
                result.Set(await operation());
            }
            catch (Exception) when (result.Value is null)
            {
                // The member or the test has ended.
                result.Set(false);
            }

            _changed.Raise();
        }
    }

    private ConsensusSettings SettingsOf(string member) => new()
    {
        ClusterId = "test",
        Self = member,
        Members = _addresses,
        DataDirectory = _root.PathOf(member),

        // As in the model.
        EntriesPerSnapshot = 12,
        BytesPerSnapshot = long.MaxValue,
        Timing = new Timing
        {
            LowerElectionTimeout = _electionTimeout,
            UpperElectionTimeout = _electionTimeout * 3 / 2,
            RequestTimeout = _electionTimeout / 3,
            ConnectTimeout = _electionTimeout / 3,
        },
    };
}
