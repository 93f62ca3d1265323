using System.Collections.Concurrent;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Leaderships.Groups;

/// <summary>What joins and leaves wait for, on whole members.</summary>
public sealed class GroupCallTests : IDisposable
{
    private const string Tenant = "tenant";
    private const string Stuck = "stuck";

    private readonly Tenants _tenants = new();
    private readonly LogRecorder _logs = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _tenants.MayStop.TrySetResult();
        _logs.Dispose();
    }

    [Fact]
    public async Task SetAsync_waits_at_most_StopTimeout_and_the_key_has_no_successor_until_its_service_ends()
    {
        await using var cluster = await StartAsync(TimeSpan.FromMilliseconds(50));
        var groups = cluster["n1"].Groups;
        await groups.SetAsync(Tenant, [Stuck], Token);
        await WaitUntilServedAsync(Stuck);
        await cluster.JoinAsync("w1");
        var standby = await cluster["w1"].Groups.JoinAsync(Tenant, Stuck, Token);

        await groups.SetAsync(Tenant, ["new"], Token).SoonAsync();

        await WaitUntilServedAsync("new", Stuck);
        await _logs.WaitForAsync(1205);
        Assert.False(standby.IsLeader);
        _tenants.MayStop.SetResult();
        await standby.WaitForLeadershipAsync(Token).SoonAsync();
    }

    [Fact]
    public async Task A_key_cannot_be_removed_while_its_last_leader_is_stopping()
    {
        await using var cluster = await StartAsync(TimeSpan.FromHours(1));
        var groups = cluster["n1"].Groups;
        var operations = cluster["n1"].Operations();
        var candidacy = await groups.JoinAsync(Tenant, Stuck, Token);
        await WaitUntilServedAsync(Stuck);
        var leaving = groups.LeaveAsync(Tenant, Stuck, Token);
        await Eventually.TrueAsync(() => operations.Status.Elections is [{ Candidates: [] }]);

        var removal = new OperatorCommand.RemoveElection(candidacy.Name, new OperatorNote("ann", "obsolete", "key"));
        var result = await operations.ExecuteAsync(removal, Token).SoonAsync();
        _tenants.MayStop.SetResult();

        Assert.Equal(OperatorOutcome.Conflict, result.Outcome);
        Assert.Contains("is still led by n1", result.Message, StringComparison.Ordinal);
        await leaving.SoonAsync();
        await Eventually.TrueAsync(() => operations.Status.Elections is []);
    }

    [Fact]
    public async Task SetAsync_does_not_wait_for_the_changes_of_earlier_calls()
    {
        await using var cluster = await StartAsync(TimeSpan.FromHours(1));
        var groups = cluster["n1"].Groups;
        await groups.SetAsync(Tenant, [Stuck, "old"], Token);
        await WaitUntilServedAsync("old", Stuck);

        var leaving = groups.SetAsync(Tenant, ["old"], Token);
        await groups.SetAsync(Tenant, [], Token).SoonAsync();
        Assert.Equal([Stuck], _tenants.Served.Keys);
        var returning = groups.SetAsync(Tenant, [Stuck], Token);
        await groups.SetAsync(Tenant, [Stuck, "new"], Token).SoonAsync();

        Assert.False(leaving.IsCompleted);
        _tenants.MayStop.SetResult();
        await Task.WhenAll(leaving, returning).SoonAsync();
    }

    [Fact]
    public async Task A_key_source_never_waits_for_a_service()
    {
        _tenants.Keys = [Stuck, "old"];
        await using var cluster = await StartAsync(TimeSpan.FromHours(1), usesSource: true);
        await WaitUntilServedAsync("old", Stuck);

        _tenants.Keys = ["first"];
        await WaitUntilServedAsync("first", Stuck);
        _tenants.Keys = ["second", Stuck];
        await WaitUntilServedAsync("second", Stuck);
        _tenants.MayStop.SetResult();

        await cluster.WaitForLeaderAsync("tenant~stuck", afterTerm: 1);
    }

    [Fact]
    public async Task A_source_that_has_never_succeeded_leaves_no_election_of_the_previous_process()
    {
        _tenants.Keys = ["a", "b"];
        await using var cluster = await StartAsync(TimeSpan.FromHours(1), usesSource: true);
        await WaitUntilServedAsync("a", "b");
        await cluster.StopAsync("n1");

        _tenants.Keys = null;
        await cluster.StartAsync("n1");
        await _logs.WaitForAsync(1440, "consecutive failures: 2");
        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status is { HasSession: true, Elections: [_, _] });

        _tenants.Keys = ["a"];
        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status.Elections is [{ Name: "tenant~a", Leader: not null }]);
    }

    [Fact]
    public async Task A_cancelled_join_stays_joined_and_is_logged()
    {
        await using var cluster = await StartAsync(TimeSpan.FromHours(1));
        var groups = cluster["n1"].Groups;
        await groups.JoinAsync(Tenant, Stuck, Token);
        await WaitUntilServedAsync(Stuck);
        var leaving = groups.LeaveAsync(Tenant, Stuck, Token);
        using var request = new CancellationTokenSource();

        // The join cannot complete before it is cancelled, because the previous service is still running.
        var joining = groups.JoinAsync(Tenant, Stuck, request.Token);
        await request.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => joining);
        Assert.NotNull(groups.Find(Tenant, Stuck));
        Assert.Contains("Call LeaveAsync", Assert.Single(_logs.Of(1445)), StringComparison.Ordinal);
        _tenants.MayStop.SetResult();
        await leaving.SoonAsync();
    }

    [Fact]
    public async Task SetAsync_honors_its_token_while_it_reads_an_endless_sequence_of_repeated_keys()
    {
        await using var harness = Harness.Create(failover => failover.AddElectionGroup(Tenant));
        var groups = harness.Services.GetRequiredService<IElectionGroups>();
        using var request = new CancellationTokenSource();

        await Assert.ThrowsAsync<OperationCanceledException>(() => groups.SetAsync(Tenant, Repeat(), request.Token));

        Assert.Empty(groups.GetJoined(Tenant));

        IEnumerable<string> Repeat()
        {
            yield return "a";
            request.Cancel();
            yield return "a";
            Assert.Fail("The sequence was read after the cancellation.");
        }
    }

    private Task WaitUntilServedAsync(params string[] keys) => Eventually.TrueAsync(
        () => _tenants.Served.Keys.ToHashSet().SetEquals(keys), () => $"served: {string.Join(", ", _tenants.Served.Keys)}");

    private async Task<TestCluster> StartAsync(TimeSpan stopTimeout, bool usesSource = false)
    {
        var cluster = new TestCluster(1, Configure, TolerantTimings.Apply);
        await cluster.StartAsync();
        await Eventually.TrueAsync(() => cluster["n1"].Operations().Status.HasSession);
        return cluster;

        void Configure(IFailoverBuilder failover)
        {
            failover.Services.AddSingleton(_tenants).AddSingleton<ILoggerProvider>(_logs);
            failover.AddElectionGroup(Tenant, tenant => tenant.StopTimeout = stopTimeout).AddLeaderService<Worker>(Tenant);
            if (usesSource)
            {
                failover.UseKeys<Tenants>(Tenant, TimeSpan.FromMilliseconds(10));
            }
        }
    }

    private sealed class Tenants : IElectionKeySource
    {
        /// <summary>The list, or null while it is unavailable.</summary>
        public IReadOnlyCollection<string>? Keys { get; set; }

        public ConcurrentDictionary<string, long> Served { get; } = [];

        public TaskCompletionSource MayStop { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<IReadOnlyCollection<string>> GetKeysAsync(CancellationToken cancellationToken) =>
            Task.FromResult(Keys ?? throw new IOException("no database"));
    }

    private sealed class Worker(ElectionKey tenant, Tenants tenants) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            tenants.Served[tenant.Key] = leadership.Term;
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (tenant.Key == Stuck)
            {
                await tenants.MayStop.Task;
            }

            tenants.Served.TryRemove(tenant.Key, out _);
        }
    }
}
