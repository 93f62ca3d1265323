using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Election groups on whole members. The core's <c>ElectionGroupTests</c> cover the rules on a fake clock.</summary>
public sealed class ElectionGroupTests
{
    private const string Tenant = "tenant";
    private const string Key = "Ann@example.com";

    private static readonly string Election = new ElectionKey(Tenant, Key).Election;

    private readonly Journal _journal = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_joined_election_runs_its_service_with_the_key_and_disappears_with_its_last_candidate()
    {
        await using var cluster = await StartAsync(2);
        var first = await cluster["n1"].Groups.JoinAsync("TENANT", Key, Token);
        await first.WaitForLeadershipAsync(Token).SoonAsync();
        var second = await cluster["n2"].Groups.JoinAsync(Tenant, Key, Token);
        Assert.Same(first, await cluster["n1"].Groups.JoinAsync(Tenant, Key, Token));
        await cluster.WaitForCandidatesAsync(Election);
        await _journal.WaitForAsync($"{Key} starts in 1");

        await first.DisposeAsync().AsTask().SoonAsync();
        Assert.Contains($"{Key} stopped in 1", _journal);
        Assert.Equal((null, false), (cluster["n1"].Groups.Find(Tenant, Key), first.IsLeader));
        await Assert.ThrowsAsync<FailoverException>(() => first.WaitForLeadershipAsync(Token));
        Assert.Same(cluster["n2"], await cluster.WaitForLeaderAsync(Election, afterTerm: 1));
        await second.DisposeAsync().AsTask().SoonAsync();

        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status.Elections is []);
        await _journal.WaitForAsync($"{Key} revoked in 2");
        var again = await cluster["n1"].Groups.JoinAsync(Tenant, Key, Token);
        await first.DisposeAsync();
        Assert.Equal(3, (await again.WaitForLeadershipAsync(Token).SoonAsync()).Term);
    }

    [Fact]
    public async Task Listed_keys_are_spread_over_the_members_and_fail_over()
    {
        await using var cluster = await StartAsync(3);
        string[] keys = [.. Enumerable.Range(0, 60).Select(key => $"租户 {key}")];
        await Task.WhenAll(cluster.Running.Select(member => member.Groups.SetAsync(Tenant, keys, Token)));
        Assert.Equal(60, (await cluster.WaitForGroupAsync(Tenant)).Count);

        await cluster.CrashAsync("n1");
        await Task.WhenAll(cluster.Running.Select(member => member.Groups.SetAsync(Tenant, keys[20..], Token)));

        Assert.Equal(keys[20..].Order(), (await cluster.WaitForGroupAsync(Tenant)).Keys.Order());
        await Eventually.TrueAsync(() => cluster["n2"].Operations().Status.Elections.Count(election => election.Group == Tenant) == 40);
    }

    [Fact]
    public async Task A_join_before_the_start_works_and_a_shutdown_that_disposes_it_is_not_a_leave()
    {
        var isReplica = false;
        await using var cluster = new TestCluster(
            1, failover => _ = isReplica ? Configure(failover).Services.AddHostedService<JoinsAtStartup>() : null, TolerantTimings.Apply);
        await cluster.StartAsync();
        isReplica = true;
        await cluster.JoinAsync("w1");
        var groups = (await cluster.WaitForLeaderAsync(Election)).Groups;

        cluster["w1"].Host.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await cluster.StopAsync("w1");

        await Assert.ThrowsAsync<OperationCanceledException>(() => groups.JoinAsync(Tenant, "late", Token));
        Assert.Contains("disposed", _journal);
        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status is { Members: [_], Elections: [{ Leader: null }] });
    }

    [Fact]
    public async Task A_key_that_is_joined_again_waits_for_the_service_that_is_still_stopping()
    {
        await using var cluster = await StartAsync(1);
        var groups = cluster["n1"].Groups;
        _journal.MayStop = new TaskCompletionSource();
        await groups.JoinAsync(Tenant, Key, Token);
        await _journal.WaitForAsync($"{Key} starts in 1");

        Task[] calls = [groups.SetAsync(Tenant, [], Token), groups.SetAsync(Tenant, [Key], Token)];
        await groups.JoinAsync(Tenant, "other", Token).SoonAsync();
        Assert.DoesNotContain(calls, call => call.IsCompleted);
        _journal.MayStop.SetResult();

        await Task.WhenAll(calls).SoonAsync();
        await groups.Find(Tenant, Key)!.WaitForLeadershipAsync(Token).SoonAsync();
    }

    [Fact]
    public async Task A_leader_service_can_leave_its_own_election()
    {
        await using var cluster = await StartAsync(1);

        await cluster["n1"].Groups.JoinAsync(Tenant, Worker.Leaves, Token);

        await _journal.WaitForAsync($"{Worker.Leaves} stopped in 1");
        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status.Elections is []);
    }

    [Fact]
    public async Task A_join_survives_a_lost_session_and_a_reinitialized_cluster()
    {
        await using var cluster = await StartAsync(1, options => options.LeaseDuration = TimeSpan.FromSeconds(2));
        await cluster.JoinAsync("w1");
        var joined = await cluster["w1"].Groups.JoinAsync(Tenant, Key, Token);
        var leadership = await joined.WaitForLeadershipAsync(Token).SoonAsync();

        await cluster.CrashAsync("n1");
        await leadership.Token.CancelledAsync();
        await cluster.StartAsync("n1");
        leadership = await joined.WaitForLeadershipAsync(Token).SoonAsync();
        Assert.True(leadership.Term > 1);

        await cluster.StopAsync("n1");
        await leadership.Token.CancelledAsync();
        Directory.Delete(cluster.DataDirectory("n1"), recursive: true);
        await cluster.StartAsync("n1");
        await joined.WaitForLeadershipAsync(Token).SoonAsync();
    }

    [Fact]
    public async Task Bad_input_names_the_rule_and_changes_nothing()
    {
        await using var cluster = await StartAsync(1);
        var groups = cluster["n1"].Groups;
        var joined = await groups.JoinAsync(Tenant, Key, Token);

        var unknown = await Assert.ThrowsAsync<ArgumentException>(() => groups.JoinAsync("tenants", Key, Token));
        await Assert.ThrowsAsync<ArgumentException>(() => groups.SetAsync(Tenant, ["valid", ""], Token));
        var limit = await Assert.ThrowsAsync<FailoverException>(
            () => groups.SetAsync(Tenant, Enumerable.Range(0, int.MaxValue).Select(key => $"{key}"), Token));

        Assert.Contains("Registered groups: tenant. Call AddElectionGroup(\"tenants\")", unknown.Message, StringComparison.Ordinal);
        Assert.Contains("at most 50000 elections", limit.Message, StringComparison.Ordinal);
        Assert.Equal([joined], groups.GetJoined(Tenant));
        Assert.Throws<ArgumentException>(() => cluster["n1"].Host.Services.GetKeyedService<ILeaderElection>(Election));
    }

    [Fact]
    public async Task A_name_that_is_both_a_group_and_an_election_prevents_the_start()
    {
        await using var cluster = new TestCluster(1, failover => Configure(failover).AddElection("Tenant"));

        var error = await Assert.ThrowsAsync<OptionsValidationException>(() => cluster.StartAsync());

        Assert.Contains("is an election group, and also an ordinary election", error.Message, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_join_beyond_the_clusters_limit_throws_and_harms_no_other_election()
    {
        await using var cluster = new TestCluster(
            1, failover => failover.AddElection("jobs").AddElectionGroup(Tenant), TolerantTimings.Apply);
        await cluster.StartAsync();
        var (groups, jobs) = (cluster["n1"].Groups, (await cluster.WaitForLeaderAsync("jobs")).Election("jobs").Leadership!);

        var error = await Assert.ThrowsAsync<FailoverException>(
            () => groups.SetAsync(Tenant, Enumerable.Range(0, 50_000).Select(key => $"{key}"), Token));

        Assert.Contains("this cluster has 50000 elections, which is the limit", error.Message, StringComparison.Ordinal);
        Assert.Equal((49_999, true), (groups.GetJoined(Tenant).Count, jobs.IsHeld));
    }

    private IFailoverBuilder Configure(IFailoverBuilder failover)
    {
        failover.Services.AddSingleton(_journal);
        return failover.AddElectionGroup(Tenant, tenant => tenant.BalanceDelay = TimeSpan.FromMilliseconds(200))
            .AddLeaderService<Worker>(Tenant)
            .AddLeadershipHandler<Handler>(Tenant);
    }

    private async Task<TestCluster> StartAsync(int size, Action<FailoverOptions>? options = null)
    {
        var cluster = new TestCluster(size, failover => Configure(failover), options ?? TolerantTimings.Apply);
        await cluster.StartAsync();
        await Eventually.TrueAsync(() => cluster.Running.All(member => member.Operations().Status.HasSession));
        return cluster;
    }

    private sealed class Journal : ConcurrentQueue<string>
    {
        /// <summary>Delays the end of the service with <see cref="Key"/>, if set.</summary>
        public TaskCompletionSource? MayStop { get; set; }

        public Task WaitForAsync(string line) => Eventually.TrueAsync(() => this.Contains(line), () => string.Join("; ", this));
    }

    private sealed class Worker(ElectionKey tenant, Journal journal, IElectionGroups groups) : LeaderService
    {
        public const string Leaves = "leaves";

        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            journal.Enqueue($"{tenant.Key} starts in {leadership.Term}");
            if (tenant.Key == Leaves)
            {
                await groups.LeaveAsync(tenant.Group, tenant.Key, CancellationToken.None);
            }

            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await (journal.MayStop?.Task ?? Task.CompletedTask);
            journal.Enqueue($"{tenant.Key} stopped in {leadership.Term}");
        }
    }

    private sealed class Handler(Journal journal) : ILeadershipHandler
    {
        public Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken)
        {
            journal.Enqueue($"{leadership.Key!.Key} revoked in {leadership.Term}");
            return Task.CompletedTask;
        }
    }

    private sealed class JoinsAtStartup(IElectionGroups groups, Journal journal, IHostApplicationLifetime lifetime) : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken)
        {
            var candidacy = await groups.JoinAsync(Tenant, Key, cancellationToken);

            // The earliest moment of a shutdown.
            lifetime.ApplicationStopping.Register(() => journal.Enqueue(Describe(candidacy.DisposeAsync().AsTask())));

            static string Describe(Task disposal) => disposal.IsCompleted ? "disposed" : "leaving";
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
