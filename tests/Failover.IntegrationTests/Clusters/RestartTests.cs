using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>What a restarted member reports to its application.</summary>
public sealed class RestartTests
{
    private const string Election = "desk";

    [Fact]
    public async Task A_restarted_member_reports_the_current_leader_and_not_the_previous_one()
    {
        ConcurrentQueue<Listener> listeners = new();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(listeners);
                failover.AddElection(Election).AddLeadershipHandler<Listener>(Election);
            },
            TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        for (var term = 1; term <= 10; term++)
        {
            var leader = await cluster.WaitForLeaderAsync(Election, term - 1);
            await leader.Election(Election).HandOverAsync(cancellationToken: TestContext.Current.CancellationToken);
        }

        var last = await cluster.WaitForLeaderAsync(Election, 10);
        var restarted = cluster.Names.First(name => name != last.Name && name != last.Coordinator);
        await cluster.CrashAsync(restarted);

        await cluster.StartAsync(restarted);
        await cluster.WaitUntilAsync(() => cluster[restarted].Election(Election).Current.Term == 11, () => "the restarted member does not know who leads");
        var reported = listeners.Last().Received;
        await cluster.WaitUntilAsync(() => !reported.IsEmpty, () => "nothing was told");
        Assert.All(reported, snapshot => Assert.Equal(11, snapshot.Term));
    }

    [Fact]
    public async Task A_member_that_restarts_before_the_others_does_not_report_stale_state()
    {
        ConcurrentQueue<Listener> listeners = new();
        Action<FailoverOptions>? timings = TolerantTimings.Apply;
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(listeners);
                failover.AddElection(Election).AddLeadershipHandler<Listener>(Election);
            },
            options => timings?.Invoke(options));
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        var first = await cluster.WaitForLeaderAsync(Election);
        var early = cluster.Names.First(name => name != first.Name && name != first.Coordinator);
        await cluster.WaitUntilAsync(() => cluster[early].Election(Election).Current.Term == 1, () => "a member does not know who leads");
        await cluster.CrashAsync(early);
        await first.Election(Election).HandOverAsync(cancellationToken: TestContext.Current.CancellationToken);
        await cluster.WaitForLeaderAsync(Election, 1);
        var others = cluster.Names.Where(name => name != early).ToArray();
        await Task.WhenAll(others.Select(cluster.CrashAsync));

        timings = null; // The default lease keeps the following wait short.
        await cluster.StartAsync(early);
        var reported = listeners.Last().Received;
        await Task.Delay(new FailoverOptions().LeaseDuration * 1.5, TimeProvider.System, TestContext.Current.CancellationToken);
        await Task.WhenAll(others.Select(cluster.StartAsync));

        await cluster.WaitForLeaderAsync(Election, 2);
        await cluster.WaitUntilAsync(() => reported.Any(snapshot => snapshot.Term > 2), () => "nothing new was told");
        Assert.DoesNotContain(reported, snapshot => snapshot.Term < 2);
    }

    /// <summary>One instance for each run of a member.</summary>
    private sealed class Listener : ILeadershipHandler
    {
        public Listener(ConcurrentQueue<Listener> all) => all.Enqueue(this);

        public ConcurrentQueue<ElectionSnapshot> Received { get; } = new();

        public Task OnLeaderChangedAsync(ElectionSnapshot snapshot, CancellationToken cancellationToken)
        {
            Received.Enqueue(snapshot);
            return Task.CompletedTask;
        }
    }
}
