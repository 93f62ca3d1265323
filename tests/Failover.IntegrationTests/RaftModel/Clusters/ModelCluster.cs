using System.Text;
using Failover.Simulation.Engine;
using Failover.Simulation.Model;
using Failover.Storage;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>The simulation's model of Raft; time passes only while a scenario waits.</summary>
internal sealed class ModelCluster : IRaftCluster
{
    private const long Step = 500;
    private const long Limit = 60_000_000;
    private const long RestartTime = 50_000;
    private readonly Scheduler _scheduler = new();
    private readonly Network _network;
    private readonly RaftGroup _group;
    private readonly List<MemberView> _processes = [];
    private readonly Dictionary<string, ModelMember> _members = [];

    public ModelCluster(int size, ulong seed)
    {
        var random = new Prng(seed);
        _network = new Network(_scheduler, random, size, random.Chance(80) ? 1_500 : 15_000);
        _group = new RaftGroup(size)
        {
            Scheduler = _scheduler,
            Random = random,
            Network = _network,
            Coverage = Coverage,
            Trace = new Trace(_scheduler, isOn: false),
            LeaderNoticesLostQuorum = true,
            UsesPreVote = true,
        };
        Members = [.. Enumerable.Range(0, size).Select(RaftGroup.NameOf)];
    }

    public Coverage Coverage { get; } = new();

    public IReadOnlyList<string> Members { get; }

    public int Attempts => 1;

    public IReadOnlyList<MemberView> Processes => _processes;

    public Task StartAsync(string member)
    {
        var process = new ModelMember(new MemberView(member, static () => { }));
        _processes.Add(process.View);
        _members[member] = process;
        Node(member).Start(process);
        return Task.CompletedTask;
    }

    public Task CrashAsync(string member)
    {
        var process = _members[member];
        process.IsAlive = false;
        Node(member).Stop();
        process.Pending.ForEach(result => result.Set(false));

        // A real restart outlasts the messages that were in flight.
        _scheduler.RunUntil(_scheduler.Now + RestartTime);
        return Task.CompletedTask;
    }

    public void Cut(string from, string to) => _network.Cut(HostIdOf(from), HostIdOf(to));

    public void Heal(string from, string to) => _network.Heal(HostIdOf(from), HostIdOf(to));

    public Task ResignAsync(string member)
    {
        Node(member).Resign(Node(member).Term);
        return Task.CompletedTask;
    }

    public PendingResult Propose(string member, string entry, long raftTerm)
    {
        var result = Track(member);
        Node(member).Propose(Encoding.UTF8.GetBytes(entry), raftTerm, result.Set);
        return result;
    }

    public PendingResult Confirm(string member, long raftTerm)
    {
        var result = Track(member);
        Node(member).Barrier(raftTerm, result.Set);
        return result;
    }

    public MemberView View(string member) => _members[member].View;

    public HardState HardStateOf(string member) => new(Node(member).Term, Node(member).Vote);

    public Task MissElectionsAsync(string member, int terms)
    {
        Node(member).MissElections(terms);
        return Task.CompletedTask;
    }

    public Task UntilAsync(Func<bool> condition, string what)
    {
        for (var end = _scheduler.Now + Limit; !condition();)
        {
            if (_scheduler.Now >= end)
            {
                throw new TimeoutException($"Timed out in the model: {what}.");
            }

            _scheduler.RunUntil(_scheduler.Now + Step);
        }

        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private PendingResult Track(string member)
    {
        var result = new PendingResult();
        _members[member].Pending.Add(result);
        return result;
    }

    private static int HostIdOf(string member) => member[0] - 'a';

    private Simulation.Model.RaftNode Node(string member) => _group[HostIdOf(member)];
}
