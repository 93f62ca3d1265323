using System.Net;
using System.Net.Sockets;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

/// <summary>Members are found by name, even if DNS is slow or the name also resolves to other hosts.</summary>
public sealed class DnsTests
{
    private static readonly IPAddress One = IPAddress.Parse("127.0.0.1");
    private static readonly IPAddress Other = IPAddress.Parse("127.0.0.2");
    private static readonly DnsEndPoint Name = new("member.test", 7101);

    private readonly FakeTimeProvider _clock = new();
    private volatile TaskCompletionSource<IPAddress[]> _lookup = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_lookup_continues_after_the_connect_gave_up_and_serves_the_next()
    {
        var cache = CreateCache();
        using var impatient = new CancellationTokenSource();
        var first = cache.FindAsync(Name, impatient.Token).AsTask();
        await impatient.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);

        _lookup.SetResult([One]);

        Assert.Equal([One], await FindAsync(cache));
    }

    [Fact]
    public async Task The_last_good_result_is_used_while_a_lookup_is_pending_or_fails()
    {
        var cache = CreateCache();
        _lookup.SetResult([One]);
        Assert.Equal([One], await FindAsync(cache));

        var slow = _lookup = new TaskCompletionSource<IPAddress[]>();
        _clock.Advance(DnsCache.TimeToLive);
        Assert.Equal([One], await FindAsync(cache));

        slow.SetException(new SocketException((int)SocketError.TryAgain));
        Assert.Equal([One], await FindAsync(cache));

        _lookup = new TaskCompletionSource<IPAddress[]>();
        _lookup.SetResult([Other]);
        for (var tries = 0; !(await FindAsync(cache)).SequenceEqual([Other]); tries++)
        {
            Assert.True(tries < 10_000, "The new answer was never used.");
            _clock.Advance(DnsCache.TimeToLive);
            await Task.Yield();
        }
    }

    [Fact]
    public async Task No_second_lookup_starts_while_one_is_pending()
    {
        var cache = CreateCache();
        var pending = cache.RefreshAsync(Name);

        _clock.Advance(DnsCache.TimeToLive);

        Assert.Same(pending, cache.RefreshAsync(Name));
        _lookup.SetResult([One]);
        await pending.SoonAsync();
    }

    [Fact]
    public async Task An_unknown_name_is_reported()
    {
        _lookup.SetException(new SocketException((int)SocketError.HostNotFound));

        var error = await Assert.ThrowsAsync<SocketException>(() => FindAsync(CreateCache()));

        Assert.Equal(SocketError.HostNotFound, error.SocketErrorCode);
    }

    [Fact]
    public async Task A_failed_lookup_is_cached_for_a_second()
    {
        var cache = CreateCache();
        _lookup.SetException(new SocketException((int)SocketError.HostNotFound));
        await Assert.ThrowsAsync<SocketException>(() => FindAsync(cache));
        _lookup = new TaskCompletionSource<IPAddress[]>();
        _lookup.SetResult([One]);

        await Assert.ThrowsAsync<SocketException>(() => FindAsync(cache));
        _clock.Advance(DnsCache.TimeToLive);

        Assert.Equal([One], await FindAsync(cache));
    }

    [Fact]
    public async Task The_address_that_responded_is_tried_first_and_alone_and_a_failed_one_last()
    {
        var cache = CreateCache();
        _lookup.SetResult([One, Other]);
        Assert.Equal([[One, Other]], await GroupsAsync());

        cache.RecordResult(Name, One, isExpectedPeer: false);
        Assert.Equal([[Other], [One]], await GroupsAsync());

        cache.RecordResult(Name, Other, isExpectedPeer: true);
        Assert.Equal([[Other], [One]], await GroupsAsync());

        cache.RecordResult(Name, Other, isExpectedPeer: false);
        cache.RecordResult(Name, One, isExpectedPeer: false);
        Assert.Equal([[One, Other]], await GroupsAsync());

        async Task<IEnumerable<IEnumerable<IPAddress>>> GroupsAsync() =>
            (await cache.FindAsync(Name, Cancellation)).Select(group => group.Select(address => address.Address));
    }

    [Fact]
    public async Task A_session_reaches_the_member_although_another_process_shares_its_DNS_name()
    {
        Requires.SeveralLoopbackAddresses();
        await using var cluster = new PortCluster();
        var b = await cluster.StartAsync("b", options => options with { ListenEndPoint = new IPEndPoint(Other, 0) });
        var port = ((IPEndPoint)b.LocalEndPoint!).Port;
        await using var wrong = await TryListenAsync(cluster, port);
        cluster.Move("b", new DnsEndPoint("member.test", port));
        var network = new TcpClusterNetwork(TimeProvider.System, lookUp: _ => Task.FromResult(new[] { One, Other }));
        await using var a = new ClusterPort(cluster.OptionsOf("a"), network, cluster.Epochs["a"], TimeProvider.System, cluster.Log);

        IFrameChannel? channel = null;
        for (var tries = 0; channel is null && tries < 3; tries++)
        {
            try
            {
                channel = await a.ConnectSessionAsync("b", Cancellation);
            }
            catch (IOException)
            {
                // The wrong address responded first, and is now tried last.
            }
        }

        Assert.Equal("b", channel?.Remote.Member);
    }

    /// <summary>Starts another member on the same port of another address. If that port is taken, its owner responds instead.</summary>
    private static async Task<ClusterPort?> TryListenAsync(PortCluster cluster, int port)
    {
        try
        {
            return await cluster.StartAsync("c", options => options with { ListenEndPoint = new IPEndPoint(One, port) });
        }
        catch (SocketException)
        {
            return null;
        }
    }

    private static async Task<IEnumerable<IPAddress>> FindAsync(DnsCache cache) =>
        (await cache.FindAsync(Name, Cancellation).SoonAsync()).SelectMany(group => group.Select(address => address.Address));

    private DnsCache CreateCache() => new(_ => _lookup.Task, _clock);
}
