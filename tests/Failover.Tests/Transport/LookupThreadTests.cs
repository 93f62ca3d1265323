using System.Net;
using Failover.Administration;
using Failover.Tests.Administration;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>A member's lookups use no pool thread, which would stay blocked while DNS hangs.</summary>
[Collection<RunsAlone>]
public sealed class LookupThreadTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_cluster_port_listens_resolves_and_connects_without_a_lookup_on_the_pool()
    {
        using var lookups = new LookupRecorder();
        var network = new TcpClusterNetwork(TimeProvider.System);

        await using var listener = await network.BindAsync(new DnsEndPoint("localhost", 0), Token);
        var name = new DnsEndPoint("localhost", ((IPEndPoint)listener.EndPoint).Port);
        await network.ResolveAsync(name, useCache: false, Token);
        await using var connection = await network.ConnectAsync(name, Token);

        Assert.Equal([false, false, false], lookups.UsedThreadPool);
    }

    [Fact]
    public async Task A_webhook_connects_without_a_lookup_on_the_pool()
    {
        using var lookups = new LookupRecorder();
        await using var server = new CannedServer(null);
        using var webhook = new WebhookReceiver(new Uri($"http://localhost:{IPEndPoint.Parse(server.Authority).Port}/hook"));

        Assert.Null(await webhook.CheckAsync(Token));

        Assert.Equal([false], lookups.UsedThreadPool);
    }
}
