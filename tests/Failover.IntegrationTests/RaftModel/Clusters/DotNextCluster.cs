using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Failover.Configuration;
using Failover.Raft;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>Real members in one process, with data directories that are deleted at the end.</summary>
internal sealed class DotNextCluster : IRaftCluster
{
    private readonly TempDirectory _root = new();
    private readonly TimeSpan _electionTimeout;
    private readonly Dictionary<string, EndPoint> _addresses;
    private readonly MemberNetwork _network = new();
    private readonly Signal _changed = new();
    private readonly List<MemberView> _lives = [];
    private readonly Dictionary<string, MemberView> _views = [];
    private readonly ConcurrentDictionary<string, RaftLog> _logs = new();
    private readonly Dictionary<string, MemberNetwork.Port> _ports = [];

    // Many members share this process, and their flushes block threads.
    static DotNextCluster() => ThreadPool.SetMinThreads(64, 64);

    /// <param name="size">The number of members.</param>
    /// <param name="electionTimeout">The shortest; longer where a scenario is about a leader that stays.</param>
    public DotNextCluster(int size, TimeSpan electionTimeout)
    {
        _electionTimeout = electionTimeout;
        Members = [.. Enumerable.Range(0, size).Select(place => ((char)('a' + place)).ToString())];
        _addresses = Members.ToDictionary(member => member, member => (EndPoint)new DnsEndPoint(member, 7101));
    }

    public IReadOnlyList<string> Members { get; }

    public int Attempts => 6;

    public IReadOnlyList<MemberView> Lives => _lives;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async Task StartAsync(string member)
    {
        var view = new MemberView(member, _changed.Raise);
        _lives.Add(view);
        _views[member] = view;
        var port = _ports[member] = _network.Join(member);
        var log = new RaftLog(
            SettingsOf(member),
            view,
            view,
            port,
            (_, _) => Task.CompletedTask,
            TestEpochs.Create(),
            NullLogger<RaftLog>.Instance,
            TimeProvider.System);
        _logs[member] = log;
        await log.StartAsync(Token);
    }

    public async Task CrashAsync(string member)
    {
        _logs.TryRemove(member, out var log);

        // First nothing of it reaches anybody, and then it ends.
        var silenced = Members.Where(other => other != member).SelectMany(other => new[] { (From: member, To: other), (From: other, To: member) })
            .Where(way => _network.Reaches(way.From, way.To)).ToArray();
        Array.ForEach(silenced, way => Cut(way.From, way.To));
        _ports[member].Dispose();
        await log!.DisposeAsync();
        Array.ForEach(silenced, way => Mend(way.From, way.To));
    }

    public void Cut(string from, string to) => _network.Cut(from, to);

    public void Mend(string from, string to) => _network.Mend(from, to);

    public Task ResignAsync(string member) => _logs[member].ResignAsync(Token);

    public Answer Propose(string member, string entry, long raftTerm) => Ask(async () =>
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

    public Answer Confirm(string member, long raftTerm) => Ask(() => _logs[member].ConfirmLeadershipAsync(raftTerm, true, Token));

    public MemberView View(string member) => _views[member];

    public RaftLog LogOf(string member) => _logs[member];

    public HardState PromiseOf(string member)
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

    /// <summary>Has a member lead where the election timeouts are too long for anybody to stand by itself.</summary>
    public async Task<(string Name, long RaftTerm)> ElectAsync(string member)
    {
        _logs[member].Node.Campaign();
        return await this.LeaderAsync(member);
    }

    public Task UntilAsync(Func<bool> condition, string what) => _changed.UntilAsync(condition, what);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_logs.Values.Select(log => log.DisposeAsync().AsTask()));
        _root.Dispose();
    }

    private Answer Ask(Func<Task<bool>> question)
    {
        var answer = new Answer();
        _ = WaitAsync();
        return answer;

        async Task WaitAsync()
        {
            try
            {
                answer.Set(await question());
            }
            catch (Exception) when (answer.Value is null)
            {
                // The member ended, or the test does.
                answer.Set(false);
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
        Timing = new Timing
        {
            LowerElectionTimeout = _electionTimeout,
            UpperElectionTimeout = _electionTimeout * 3 / 2,
            RequestTimeout = _electionTimeout / 3,
            ConnectTimeout = _electionTimeout / 3,
        },
    };
}
