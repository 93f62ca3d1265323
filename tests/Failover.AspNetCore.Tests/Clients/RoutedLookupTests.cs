using Microsoft.Extensions.DependencyInjection;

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
