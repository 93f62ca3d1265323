using System.Collections.Concurrent;
using Failover.Driver;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Driver;

/// <summary>
/// An application joins and leaves a key while its host starts. The driver then handles these calls so slowly that the cluster could
/// promote the member between the two.
/// </summary>
public sealed class EarlyLeaveTests
{
    private const string Tenant = "tenant";
    private const string Acme = "acme";

    /// <summary>The key that is joined directly after <see cref="Acme"/>, and never left.</summary>
    private const string Kept = "kept";

    private readonly ConcurrentQueue<Leadership> _leaderships = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_key_that_was_left_runs_no_service_until_another_member_joins_it()
    {
        await using var cluster = CreateCluster(rejoins: false);
        await StartAsync(cluster);
        Assert.DoesNotContain(_leaderships, IsOfAcme);

        var other = await cluster["w1"].Groups.JoinAsync(Tenant, Acme, Token);

        await AssertOnlyLeaderAsync(other);
    }

    [Fact]
    public async Task A_key_that_was_joined_again_has_one_leader_after_a_handover()
    {
        await using var cluster = CreateCluster(rejoins: true);
        await StartAsync(cluster);
        await Eventually.TrueAsync(() => _leaderships.Any(IsOfAcme));
        var other = await cluster["w1"].Groups.JoinAsync(Tenant, Acme, Token);

        await cluster["n1"].Groups.LeaveAsync(Tenant, Acme, Token).SoonAsync();

        await AssertOnlyLeaderAsync(other);
    }

    private static bool IsOfAcme(Leadership leadership) => leadership.Key!.Key == Acme;

    private async Task AssertOnlyLeaderAsync(ICandidacy candidacy)
    {
        var leadership = await candidacy.WaitForLeadershipAsync(Token).SoonAsync();
        await Eventually.TrueAsync(() => _leaderships.Contains(leadership));
        Assert.Equal([leadership.Term], _leaderships.Where(one => IsOfAcme(one) && one.IsHeld).Select(one => one.Term));
    }

    private TestCluster CreateCluster(bool rejoins) => new(
        1,
        failover => failover.AddElectionGroup(Tenant, tenant => tenant.BalanceDelay = TimeSpan.FromHours(1))
            .AddLeaderService<Worker>(Tenant)
            .Services.AddSingleton(_leaderships)
            .AddHostedService(services => ActivatorUtilities.CreateInstance<EarlyCaller>(services, rejoins)),
        TolerantTimings.Apply);

    private static async Task StartAsync(TestCluster cluster)
    {
        await cluster.StartAsync();

        // Calls are handled in order, so this one completes after all early ones.
        await cluster["n1"].Groups.JoinAsync(Tenant, "last", Token).SoonAsync();
        await cluster.JoinAsync("w1");
    }

    private sealed class EarlyCaller(IElectionGroups groups, DriverContext driver, bool rejoins) : IHostedService
    {
        private const int CallsInBetween = 50_000;

        public async Task StartAsync(CancellationToken cancellationToken)
        {
            if (driver.Self != "n1")
            {
                return;
            }

            await groups.JoinAsync(Tenant, Acme, cancellationToken);
            var kept = await groups.JoinAsync(Tenant, Kept, cancellationToken);
            for (var call = 0; call < CallsInBetween; call++)
            {
                await groups.JoinAsync(Tenant, Kept, cancellationToken);
            }

            await groups.LeaveAsync(Tenant, Acme, cancellationToken);
            if (rejoins)
            {
                await groups.JoinAsync(Tenant, Acme, cancellationToken);
            }

            SlowDriverUntilLeader(kept);
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        /// <summary>Delays each round of the driver's loop, which handles only one batch of calls.</summary>
        private void SlowDriverUntilLeader(ICandidacy candidacy) => driver.Inbox.Post(_ =>
        {
            if (!SpinWait.SpinUntil(() => candidacy.IsLeader, TimeSpan.FromMilliseconds(20)))
            {
                SlowDriverUntilLeader(candidacy);
            }
        });
    }

    private sealed class Worker(ConcurrentQueue<Leadership> leaderships) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            leaderships.Enqueue(leadership);
            return Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }
}
