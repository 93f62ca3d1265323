using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Failover.Diagnostics;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Whole clusters with mutual TLS.</summary>
public sealed class TlsClusterTests(ITestOutputHelper output)
{
    private const string Election = "orders";

    /// <summary>A non-voting member.</summary>
    private const string Joined = "x";

    /// <summary>Far longer than a handover, and far shorter than a hang.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(10);

    private readonly TestAuthority _authority = new();
    private readonly ConcurrentDictionary<string, X509Certificate2> _certificates = new();
    private readonly CommandLoad.Counter _load = new();
    private readonly WorkIntervals _work = new();
    private readonly CrashWatch _crashes = new();
    private X509Certificate2[] _trusted = [];
    private TlsMode? _mode = TlsMode.Required;

    [Fact]
    public async Task A_crashed_leader_is_replaced()
    {
        await using var cluster = await StartAsync();
        var first = await cluster.WaitForLeaderAsync(Election);
        var term = first.Election(Election).Current.Term;

        await _crashes.CrashAsync(cluster, first.Name);

        Assert.NotEqual(first.Name, (await cluster.WaitForLeaderAsync(Election, term)).Name);
    }

    /// <summary>Two rolling restarts: first all members accept both modes, then all encrypt. Two more revert that.</summary>
    [LongFact]
    public async Task A_cluster_migrates_to_TLS_and_back_under_load_and_every_leader_hands_over()
    {
        _mode = null;
        await using var cluster = await StartAsync();
        foreach (var mode in new TlsMode?[] { TlsMode.Optional, TlsMode.Required, TlsMode.Optional, null })
        {
            _mode = mode;
            foreach (var name in cluster.Names.Append(Joined))
            {
                await cluster.StopAsync(name);
                await RestartAsync(cluster, name);
            }
        }

        _work.AssertOneLeader();
        var history = StatusOf(cluster).Elections.Single(election => election.Name == Election).History;
        Assert.DoesNotContain(
            history, term => term.Cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired or VacancyCause.SessionReplaced);
        output.WriteLine($"{history.Count} terms, {_load.Done} commands, at most {_work.MaxGap.TotalMilliseconds:F0} ms without a leader");
        Assert.InRange(_work.MaxGap, TimeSpan.Zero, MaxGap);
    }

    /// <summary>First trust both CAs, then replace the certificates one by one, then trust only the new CA.</summary>
    [Fact]
    public async Task Certificates_and_their_CA_rotate_under_load_without_losing_a_leadership()
    {
        await using var cluster = await StartAsync();
        var leader = await cluster.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership;
        var followers = cluster.Names.Append(Joined).Where(name => name != leader.Name).ToArray();
        var next = new TestAuthority("Next authority");

        _trusted = [_authority.Root, next.Root];
        await RefreshAsync(cluster);
        _certificates[followers[0]] = Issue(next, followers[0]);
        await RefreshAsync(cluster);
        await cluster.StopAsync(followers[0]);
        await RestartAsync(cluster, followers[0]); // Connects in both directions, with certificates of both CAs.

        foreach (var follower in followers[1..])
        {
            _certificates[follower] = Issue(next, follower);
        }

        _certificates[leader.Name] = Issue(next, leader.Name);
        await RefreshAsync(cluster);
        _trusted = [next.Root];
        await RefreshAsync(cluster);
        foreach (var follower in followers[1..])
        {
            await cluster.StopAsync(follower);
            await RestartAsync(cluster, follower);
        }

        Assert.Same(leadership, leader.Election(Election).Leadership);
        Assert.True(leadership!.IsHeld);
    }

    private static X509Certificate2 Issue(TestAuthority authority, string member) =>
        authority.Issue(member == Joined ? "failover://failover/~joined" : member);

    private static ClusterStatus StatusOf(TestCluster cluster) =>
        cluster.Running.First().Operations().Status;

    private async Task<TestCluster> StartAsync()
    {
        _trusted = [_authority.Root];
        var cluster = new TestCluster(3, Register, Configure);
        await cluster.StartAsync();
        await cluster.JoinAsync(Joined);
        await cluster.WaitForCandidatesAsync(Election);
        return cluster;
    }

    private void Register(IFailoverBuilder failover)
    {
        _crashes.AddTo(failover);
        failover.AddElection(Election).AddElection(CommandLoad.Election).AddLeaderService<WorkRecorder>(Election);
        failover.Services.AddSingleton(_work).AddSingleton(_load).AddHostedService<CommandLoad>();
    }

    private void Configure(FailoverOptions options)
    {
        // Tolerate a busy machine.
        options.LeaseDuration = TimeSpan.FromSeconds(10);
        if (_mode is { } mode)
        {
            var member = options.Member!;
            _certificates.GetOrAdd(member, name => Issue(_authority, name));
            options.Tls.Mode = mode;
            options.Tls.UseCertificates(() => _certificates[member], () => new X509Certificate2Collection(_trusted));
        }
    }

    /// <summary>Restarts a member, and waits until all members are eligible, there is a leader, and commands succeed.</summary>
    private async Task RestartAsync(TestCluster cluster, string name)
    {
        await (name == Joined ? cluster.JoinAsync(name) : cluster.StartAsync(name));
        await cluster.WaitForCandidatesAsync(Election);
        await cluster.WaitForLeaderAsync(Election);
        await WaitForCommandsAsync(cluster);
    }

    /// <summary>Triggers the periodic certificate reload on every member.</summary>
    private async Task RefreshAsync(TestCluster cluster)
    {
        foreach (var member in cluster.Running)
        {
            await ((CertificateStore)member.Host.Services.GetRequiredService<FailoverMetrics>().Certificates!)
                .RefreshAsync((_, _) => Task.FromResult<string?>(null), TestContext.Current.CancellationToken);
        }

        await WaitForCommandsAsync(cluster);
    }

    private async Task WaitForCommandsAsync(TestCluster cluster)
    {
        var done = _load.Done;
        await cluster.WaitUntilAsync(() => _load.Done > done + 10, () => $"{_load.Done - done} commands were done");
    }
}
