using System.Net;
using Failover.AspNetCore.Tests.Clients;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests;

/// <summary>No response about the cluster comes from a cache, in an application that caches everything else.</summary>
public sealed class CacheTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/failover/elections/orders/is-leader", false)]
    [InlineData("/failover/elections/orders/is-leader", true)]
    [InlineData("/health/leader", false)]
    [InlineData("/health/ready", false)]
    public async Task A_probe_fails_as_soon_as_the_member_has_lost_its_lease(string path, bool cachesBeforeRouting)
    {
        var (operations, elections, calls) = (new FakeOperations(), new FakeElections(), 0);
        elections.Orders.Grant();
        await using var server = await LocalServer.StartAsync(
            app =>
            {
                _ = cachesBeforeRouting ? app.UseOutputCache().UseRouting() : app.UseRouting().UseOutputCache();
                app.UseResponseCaching();
                app.MapFailover();
                app.MapHealthChecks("/health/leader", new() { Predicate = check => check.Tags.Contains("leader") });
                app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Tags.Contains("ready") });
                app.MapGet("/own", () => ++calls);
            },
            services => services
                .AddSingleton<IFailoverOperations>(operations)
                .AddSingleton<ILeaderElectionFactory>(elections)
                .AddOutputCache(cache => cache.AddBasePolicy(policy => policy.Expire(TimeSpan.FromHours(1))))
                .AddResponseCaching()
                .AddHealthChecks().AddFailover("orders"));

        // One connection, so that a response is stored before the next request is handled.
        using var client = new HttpClient(new SocketsHttpHandler { MaxConnectionsPerServer = 1 }) { BaseAddress = new Uri(server.Address) };
        using var before = await client.GetAsync(path, Cancel);
        elections.Orders.Lapse();
        operations.Change(status => status with { HasSession = false });
        using var after = await client.GetAsync(path, Cancel);

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.ServiceUnavailable), (before.StatusCode, after.StatusCode));
        Assert.True(before.Headers.CacheControl?.NoStore, "a proxy may cache it");
        Assert.Equal(await client.GetStringAsync("/own", Cancel), await client.GetStringAsync("/own", Cancel));
    }
}
