using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Existing hosted services that run only on the leader.</summary>
public sealed class HostedServiceTests
{
    private const string Election = "orders";

    [Fact]
    public async Task A_background_service_runs_on_the_leader_and_moves_with_it()
    {
        var running = new ConcurrentDictionary<string, bool>();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(running);
                failover.AddElection(Election).AddLeaderHostedService<Report>(Election);
            },
            TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        var first = await cluster.WaitForLeaderAsync(Election);
        await cluster.WaitUntilAsync(() => running.ContainsKey(first.Name), () => "the service does not run");

        await first.Election(Election).HandOverAsync(null, TestContext.Current.CancellationToken);

        var next = await cluster.WaitForLeaderAsync(Election, afterTerm: 1);
        await cluster.WaitUntilAsync(() => running.Keys.SequenceEqual([next.Name]), () => $"it runs on {string.Join(", ", running.Keys)}");
    }

    [Fact]
    public void A_service_that_is_also_registered_on_every_member_is_rejected()
    {
        var services = new ServiceCollection();
        services.AddHostedService<Report>();

        var error = Assert.Throws<ArgumentException>(() => services.AddFailover().AddLeaderHostedService<Report>(Election));

        Assert.Contains("AddHostedService<Report>() was also called", error.Message, StringComparison.Ordinal);
    }

    private sealed class Report(ConcurrentDictionary<string, bool> running, IFailoverCluster cluster) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            running[cluster.Member] = true;
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            running.TryRemove(cluster.Member, out _);
        }
    }
}
