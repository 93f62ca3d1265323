using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>How a routed client resolves the name of a leader.</summary>
[Collection<RunsAlone>]
public sealed class RoutedLookupTests : RoutingTestBase
{
    [Fact]
    public async Task The_lookup_uses_no_pool_thread()
    {
        using var lookups = new LookupRecorder();
        Election.ElectOther("n2", $"http://localhost:{new Uri(await EchoAsync()).Port}");

        Assert.Equal("/a Bearer secret body", await PostAsync(CreateClient()));

        Assert.Equal([false], lookups.UsedThreadPool);
    }

    /// <summary>A connection to 0.0.0.0 would reach the server on this machine, which is not the leader.</summary>
    [Fact]
    public async Task A_leader_that_advertises_an_unspecified_address_is_unreachable()
    {
        var address = $"http://0.0.0.0:{new Uri(await EchoAsync()).Port}";
        Election.ElectOther("n2", address);

        // The clock stands still, so the only attempt is not cancelled.
        Services.AddSingleton<TimeProvider>(new FakeTimeProvider()).AddKeyedSingleton<ILeaderElection>("orders", Election)
            .AddHttpClient("orders")
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseProxy = false })
            .RouteToLeader("orders", routing => routing.MaxWait = TimeSpan.Zero);
        var client = BuildServices().GetRequiredService<IHttpClientFactory>().CreateClient("orders");

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => PostAsync(client).SoonAsync());

        Assert.Contains($"the leader, n2, is unreachable at {address}", error.Message, StringComparison.Ordinal);
        Assert.Contains("unspecified address", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_handler_that_another_client_has_used_still_works()
    {
        var address = await EchoAsync();
        Election.ElectOther("n2", address);
        using var shared = new SocketsHttpHandler();
        Services.AddHttpClient("other").ConfigurePrimaryHttpMessageHandler(() => shared);
        await PostAsync(BuildServices().GetRequiredService<IHttpClientFactory>().CreateClient("other"), address);

        var client = CreateClient(before: builder => builder.ConfigurePrimaryHttpMessageHandler(() => shared));

        Assert.Equal("/a Bearer secret body", await PostAsync(client));
    }
}
