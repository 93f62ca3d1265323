using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Failover.Shared;
using Failover.Tests.Administration;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Lookups while DNS hangs for every name that begins with "hung".</summary>
public sealed class HostResolverTests : IDisposable
{
    private readonly TaskCompletionSource _recovered = new();
    private readonly ConcurrentQueue<Thread> _lookups = new();
    private readonly HostResolver _resolver;

    public HostResolverTests() => _resolver = new HostResolver(Resolve);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _recovered.TrySetResult();

    [Fact]
    public async Task A_name_that_hangs_blocks_neither_the_pool_nor_the_exit_nor_another_name()
    {
        var hung = LookUpAsync("hung.test");

        Assert.Equal([IPAddress.Loopback], await LookUpAsync("healthy.test").SoonAsync());

        await Eventually.TrueAsync(() => _lookups.Count == 2);
        Assert.False(hung.IsCompleted);
        Assert.Contains(_lookups, thread => thread is { IsAlive: true, IsBackground: true, IsThreadPoolThread: false });
    }

    [Fact]
    public async Task Cancelled_attempts_at_any_port_share_one_lookup_until_it_ends()
    {
        var network = new TcpClusterNetwork(TimeProvider.System, _resolver.LookUpAsync);
        var first = LookUpAsync("hung.test");
        for (var port = 1; port <= 100; port++)
        {
            var attempt = network.ResolveAsync(new DnsEndPoint("hung.test", port), useCache: false, new CancellationToken(canceled: true));
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => attempt);
        }

        _recovered.SetResult();
        await first.SoonAsync();
        Assert.Single(_lookups);

        await LookUpAsync("hung.test").SoonAsync();
        Assert.Equal(2, _lookups.Count);
    }

    [Fact]
    public async Task Names_beyond_the_limit_wait_but_IP_addresses_do_not()
    {
        var names = Enumerable.Range(0, 3 * HostResolver.MaxLookups).Select(number => LookUpAsync($"hung{number}.test")).ToArray();
        await Eventually.TrueAsync(() => _lookups.Count >= HostResolver.MaxLookups);

        Assert.Equal([IPAddress.Loopback], await LookUpAsync("127.0.0.1").SoonAsync());
        Assert.Equal([IPAddress.IPv6Loopback], await LookUpAsync("[::1]").SoonAsync());
        Assert.Equal(HostResolver.MaxLookups, _lookups.Count);

        _recovered.SetResult();
        await Task.WhenAll(names).SoonAsync();
        Assert.Equal(names.Length, _lookups.Count);
    }

    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("0")]
    [InlineData("::")]
    [InlineData("[::]")]
    public Task An_unspecified_address_is_rejected(string host) => Assert.ThrowsAsync<ArgumentException>(() => LookUpAsync(host));

    [Fact]
    public async Task An_IP_address_of_another_family_is_not_returned() =>
        Assert.Empty(await _resolver.LookUpAsync(new DnsEndPoint("127.0.0.1", 7101, AddressFamily.InterNetworkV6)));

    [Fact]
    public async Task Failed_lookups_release_their_threads()
    {
        for (var attempt = 0; attempt <= HostResolver.MaxLookups; attempt++)
        {
            await Assert.ThrowsAsync<SocketException>(() => LookUpAsync($"unknown{attempt}.test").SoonAsync());
        }
    }

    [Fact]
    public async Task An_HTTP_request_reports_an_unknown_name_and_can_be_cancelled_during_a_lookup()
    {
        using var client = CreateClient(_resolver);
        var error = await Assert.ThrowsAsync<HttpRequestException>(() => client.GetAsync(new Uri("http://unknown.test"), Token));
        Assert.Equal(HttpRequestError.NameResolutionError, error.HttpRequestError);

        using var cancellation = new CancellationTokenSource();
        var request = client.GetAsync(new Uri("http://hung.test:1"), cancellation.Token);
        await Eventually.TrueAsync(() => _lookups.Count == 2);
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request.SoonAsync());
    }

    [Fact]
    public async Task An_HTTP_request_tries_the_next_address_if_one_refuses()
    {
        await using var server = new CannedServer(null, "204 No Content\r\nConnection: close\r\n\r\n");
        using var client = CreateClient(new HostResolver(_ => [IPAddress.IPv6Loopback, IPAddress.Loopback]));

        using var response = await client.GetAsync(new Uri($"http://both.test:{IPEndPoint.Parse(server.Authority).Port}"), Token);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    private static HttpClient CreateClient(HostResolver resolver) =>
        new(new SocketsHttpHandler { UseProxy = false, ConnectCallback = new HttpConnector(resolver).ConnectAsync });

    private Task<IPAddress[]> LookUpAsync(string host) => _resolver.LookUpAsync(new DnsEndPoint(host, 7101));

    private IPAddress[] Resolve(DnsEndPoint name)
    {
        _lookups.Enqueue(Thread.CurrentThread);
        if (name.Host.StartsWith("hung", StringComparison.Ordinal))
        {
            _recovered.Task.GetAwaiter().GetResult();
        }

        return name.Host.StartsWith("unknown", StringComparison.Ordinal)
            ? throw new SocketException((int)SocketError.HostNotFound)
            : [IPAddress.Loopback];
    }
}
