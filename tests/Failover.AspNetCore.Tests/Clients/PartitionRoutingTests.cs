using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clients;

public sealed class PartitionRoutingTests
{
    private static readonly PartitionSet Orders = new("orders", 4);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_request_waits_for_the_set_and_follows_the_leader_of_its_key()
    {
        TestCluster cluster = null!;
        await using var one = await ServeAsync("one");
        await using var two = await ServeAsync("two");
        var runsService = false;
        cluster = new TestCluster(1, Configure, options =>
        {
            TolerantTimings.Apply(options);
            options.AdvertisedAddress = options.Member == "one" ? one.Address : two.Address;
        });
        await using var owned = cluster;
        await cluster.StartAsync();
        var clients = cluster["n1"].Host.Services.GetRequiredService<IHttpClientFactory>();
        using var client = clients.CreateClient("keyed");

        var early = client.GetStringAsync("/alice", Cancel);
        runsService = true;
        await cluster.JoinAsync("one");
        Assert.Equal("one", await early);

        await cluster.JoinAsync("two");
        var moved = Orders.GetPartition("alice");
        var began = TimeProvider.System.GetTimestamp();
        while (cluster["one"].Election(moved.Election).Current.Leader?.Member != "two")
        {
            try
            {
                await cluster["one"].Election(moved.Election).HandOverAsync("two", Cancel);
            }
            catch (FailoverException) when (TimeProvider.System.GetElapsedTime(began) < cluster.Patience)
            {
                // The second member is not eligible yet.
                await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Cancel);
            }
        }

        await cluster.WaitUntilAsync(() => cluster["two"].Election(moved.Election).IsLeader, () => "the partition has not moved");
        Assert.Equal("two", await client.GetStringAsync("/alice", Cancel));

        // The servers return 421 for a key of another member, so a request to the wrong partition would never succeed.
        await Task.WhenAll(Enumerable.Range(0, 20).Select(key => client.GetStringAsync($"/{key}", Cancel)));

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => clients.CreateClient("keyless").GetAsync("/", Cancel));
        Assert.Contains("needs a key", error.Message, StringComparison.Ordinal);

        void Configure(IFailoverBuilder failover)
        {
            failover.Services.AddHttpClient("keyless").RouteToLeader(Orders.Name);
            failover.Services.AddHttpClient("keyed").RouteToLeader(
                Orders.Name, request => request.RequestUri!.Segments[1], routing => routing.MaxWait = TimeSpan.FromSeconds(90));
            if (runsService)
            {
                // On a slow machine, automatic balancing could move the partition back.
                failover.AddPartitionedLeaderService<Idle>(Orders.Name, Orders.Count, election => election.AutoBalance = false);
            }
        }

        Task<LocalServer> ServeAsync(string member) => LocalServer.StartAsync(app => app.MapGet("/{key}", (string key) =>
            cluster[member].Election(Orders.GetPartition(key).Election).IsLeader
                ? Results.Text(member)
                : Results.StatusCode(StatusCodes.Status421MisdirectedRequest)));
    }

    private sealed class Idle : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
