using System.Collections.Concurrent;
using Failover.Hosting;
using Failover.Membership;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Growth;

/// <summary>
/// Three voters, and one non-voting replica that runs an election, a partition set and a group. Unlike a <see cref="TestCluster"/>, it uses
/// sockets and reader threads, and keeps no reference to a stopped member.
/// </summary>
internal sealed class DeployedCluster : IAsyncDisposable
{
    public const string ReplicaPrefix = "replica-";

    private const int Partitions = 4;

    private static readonly string[] Keys = ["acme", "globex", "initech"];

    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, ReservedPort> _ports = new() { ["n1"] = new(), ["n2"] = new(), ["n3"] = new() };

    /// <summary>Shared, because a network keeps idle threads for 5 s. Their number would otherwise depend on the test's speed.</summary>
    private readonly TcpClusterNetwork _replicaNetwork = new(TimeProvider.System);

    /// <summary>The voters, followed by the running replicas from oldest to newest.</summary>
    private readonly List<IHost> _hosts = [];

    public int Deployments { get; private set; }

    public ClusterState State => _hosts[0].Services.GetRequiredService<ClusterFeed>().State;

    public IEnumerable<string> DataDirectories => _ports.Keys.Select(voter => _directory.PathOf(voter));

    private IHost Replica => _hosts[^1];

    private string ReplicaName => $"{ReplicaPrefix}{Deployments:D4}";

    private static int Elections => 1 + Partitions + Keys.Length;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async Task StartAsync()
    {
        _hosts.AddRange(_ports.Keys.Select(CreateVoter));
        await Task.WhenAll(_hosts.Select(host => host.StartAsync(Token))).SoonAsync();
        await StartReplicaAsync();
        await WaitForWorkAsync();
    }

    /// <summary>Replaces the replica with one of a new name. Of every 16 replicas, one crashes and one is drained first.</summary>
    public async Task DeployAsync()
    {
        var (old, oldName) = (Replica, ReplicaName);
        Deployments++;
        await StartReplicaAsync();
        switch (Deployments % 16)
        {
            case 1:
                // Voters need 600 ms to start watching a process. An earlier crash also works, but the test would wait for the lease.
                await Task.Delay(TimeSpan.FromMilliseconds(800), TimeProvider.System, Token);
                await old.Services.GetRequiredService<FailoverHostedService>().AbortAsync(() => { }).SoonAsync();
                break;
            case 2:
                await ExecuteAsync(new OperatorCommand.DrainMember(oldName, CreateNote()));
                await old.StopAsync(Token).SoonAsync();
                await Eventually.TrueAsync(() => State.Members[oldName].HasLeft);
                await ExecuteAsync(new OperatorCommand.UndrainMember(oldName, CreateNote()));
                break;
            default:
                await old.StopAsync(Token).SoonAsync();
                break;
        }

        _hosts.Remove(old);
        old.Dispose();
        await Eventually.TrueAsync(() => !State.Members.ContainsKey(oldName), () => $"{oldName} is still a member");
        await WaitForWorkAsync();
    }

    /// <summary>Adds two command results and two operator decisions for each election.</summary>
    public Task PauseAndResumeAsync() => Task.WhenAll(State.Elections.Keys.Select(async election =>
    {
        await ExecuteAsync(new OperatorCommand.PauseElection(election, null, CreateNote()));
        await ExecuteAsync(new OperatorCommand.ResumeElection(election, CreateNote()));
    }));

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Select(host => host.Services.GetRequiredService<FailoverHostedService>().AbortAsync(() => { })));
        _hosts.ForEach(host => host.Dispose());
        foreach (var port in _ports.Values)
        {
            port.Dispose();
        }

        _directory.Dispose();
    }

    private static OperatorNote CreateNote() => new("alice", "deployment", Guid.NewGuid().ToString("N"));

    private static void Configure(FailoverOptions options, string member)
    {
        // A new coordinator starts with empty collections, which would hide their growth.
        TolerantTimings.ApplyWithStableCoordinator(options);
        options.Member = member;
        options.WarmUp = false;
        options.RenewalInterval = TimeSpan.FromMilliseconds(50);
    }

    private IHost CreateVoter(string name)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddFailover(options =>
        {
            Configure(options, name);
            options.DataDirectory = _directory.PathOf(name);
            foreach (var (voter, port) in _ports)
            {
                options.Members[voter] = $"127.0.0.1:{port.Number}";
            }
        });
        return builder.Build();
    }

    private async Task StartReplicaAsync()
    {
        var name = ReplicaName;
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton(new ConcurrentDictionary<string, Leadership>());
        builder.Services.AddSingleton<IClusterNetwork>(_replicaNetwork);
        var failover = builder.Services.AddFailover(options =>
        {
            Configure(options, name);
            foreach (var (voter, port) in _ports)
            {
                options.Join.Add($"{voter}=127.0.0.1:{port.Number}");
            }
        });
        failover.AddElection("billing").AddLeaderService<Worker>("billing");
        failover.AddPartitionedLeaderService<Worker>("orders", Partitions);
        failover.AddElectionGroup("tenant").AddLeaderService<Worker>("tenant");
        _hosts.Add(builder.Build());
        await Replica.StartAsync(Token).SoonAsync();
        await Replica.Services.GetRequiredService<IElectionGroups>().SetAsync("tenant", Keys, Token).SoonAsync();
        await Eventually.TrueAsync(
            () => State.Elections.Values.Count(election => election.Candidates.ContainsKey(name)) == Elections,
            () => $"{name} is not a candidate in every election");
    }

    private Task WaitForWorkAsync()
    {
        var started = Replica.Services.GetRequiredService<ConcurrentDictionary<string, Leadership>>();
        return Eventually.TrueAsync(
            () => started.Values.Count(leadership => leadership.IsHeld) == Elections,
            () => $"{ReplicaName} has started only [{string.Join(", ", started.Keys)}]");
    }

    private async Task ExecuteAsync(OperatorCommand command)
    {
        var result = await Replica.Services.GetRequiredService<IFailoverOperations>().ExecuteAsync(command, Token);
        Assert.True(result.Done, result.Message);
    }

    private sealed class Worker(ConcurrentDictionary<string, Leadership> started) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            started[leadership.Election] = leadership;
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
