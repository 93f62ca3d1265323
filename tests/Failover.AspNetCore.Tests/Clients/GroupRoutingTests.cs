using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clients;

public sealed class GroupRoutingTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_request_waits_until_its_key_is_joined_and_follows_it_when_it_returns_elsewhere()
    {
        await using var one = await LocalServer.StartAsync(app => app.MapGet("/{key}", () => "n1"));
        await using var two = await LocalServer.StartAsync(app => app.MapGet("/{key}", () => "w1"));
        await using var cluster = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant").Services.AddHttpClient("tenants").RouteToLeader(
                "tenant", request => request.RequestUri!.Segments[1], routing => routing.MaxWait = TimeSpan.FromSeconds(90)),
            options =>
            {
                TolerantTimings.Apply(options);
                options.AdvertisedAddress = options.Member == "n1" ? one.Address : two.Address;
            });
        await cluster.StartAsync();
        await cluster.JoinAsync("w1");
        using var client = cluster["n1"].Host.Services.GetRequiredService<IHttpClientFactory>().CreateClient("tenants");

        var early = client.GetStringAsync("/Acme", Cancel);
        await cluster["n1"].Groups.JoinAsync("tenant", "Acme", Cancel);
        await cluster["w1"].Groups.JoinAsync("tenant", "acme", Cancel);
        Assert.Equal(("n1", "w1"), (await early, await client.GetStringAsync("/acme", Cancel)));

        await cluster["n1"].Groups.LeaveAsync("tenant", "Acme", Cancel);
        await cluster["w1"].Groups.JoinAsync("tenant", "Acme", Cancel);
        await Eventually.TrueAsync("the key has moved", async () => await client.GetStringAsync("/Acme", Cancel) == "w1");
    }
}
