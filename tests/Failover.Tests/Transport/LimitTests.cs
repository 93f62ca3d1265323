using System.Net.Sockets;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

/// <summary>The resources that a noisy or silent peer may consume.</summary>
public sealed class LimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_peer_that_does_not_finish_its_handshake_is_closed_at_the_timeout()
    {
        var clock = new FakeTimeProvider();
        await using var cluster = new PortCluster(timeProvider: clock);
        var port = await cluster.StartAsync("a");
        using var silent = await RawPeer.ConnectAsync(port);
        using var slow = await RawPeer.ConnectAsync(port);
        await slow.SendAsync(0x46, 0x4F);
        await Eventually.TrueAsync(() => port.OpenConnections == 2);

        await clock.DoneAsync(Task.WhenAll(silent.ReadEndAsync(), slow.ReadEndAsync()), TimeSpan.FromMilliseconds(500));

        await cluster.Log.WaitForAsync(3010, "took longer than 2 s");
        await Eventually.TrueAsync(() => port.OpenConnections == 0);
    }

    [Fact]
    public async Task Too_many_silent_connections_evict_the_oldest_and_honest_ones_get_through()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a", options => options with { MaxHandshakes = 3, HandshakeTimeout = TimeSpan.FromMinutes(5) });
        var b = await cluster.StartAsync("b");
        var idle = new List<RawPeer>();
        for (var i = 0; i < 50; i++)
        {
            idle.Add(await RawPeer.ConnectAsync(a));
        }

        foreach (var evicted in idle.Take(47))
        {
            await evicted.ReadEndAsync();
        }

        Assert.Equal(3, a.OpenConnections);
        Assert.Equal(ProbeOutcome.Answered, (await b.ProbeAsync("a", Cancellation)).Outcome);
        var (outbound, _) = await b.OpenSessionAsync("a", a);
        Assert.Null(outbound.CloseReason);
        Assert.Single(cluster.Log.Entries, entry => entry.Id == 3010);
        idle.ForEach(peer => peer.Dispose());
    }

    [Fact]
    public async Task Two_thousand_idle_connections_are_closed_while_members_keep_communicating()
    {
        var clock = new FakeTimeProvider();
        await using var cluster = new PortCluster(timeProvider: clock);
        var a = await cluster.StartAsync("a");
        var b = await cluster.StartAsync("b");
        var (outbound, accepted) = await b.OpenSessionAsync("a", a);

        var idle = (await Task.WhenAll(Enumerable.Range(0, 2_000).Select(_ => TryConnectAsync(a)))).OfType<RawPeer>().ToArray();
        Assert.True(outbound.TrySend("still here"));
        Assert.Equal("still here", await accepted.ReadOneAsync().SoonAsync());
        await clock.DoneAsync(Task.WhenAll(idle.Select(peer => peer.ReadEndAsync())), a.Options.HandshakeTimeout);

        Assert.Null(outbound.CloseReason);
        Assert.Equal(ProbeOutcome.Answered, (await b.ProbeAsync("a", Cancellation)).Outcome);
        Array.ForEach(idle, peer => peer.Dispose());
    }

    [Fact]
    public async Task Idle_connections_displace_no_member()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a", options => options with { MaxConnections = 1 });
        var b = await cluster.StartAsync("b");
        using var stranger = await RawPeer.ConnectAsync(a);
        await stranger.SendAsync(new HandshakeRequest(ProtocolVersions.Current, StreamKind.Idle, "test", new("b", Guid.NewGuid()), "a"));
        Assert.Equal(ResponseCode.Accepted, (await stranger.ReadResponseAsync()).Code);

        var (outbound, _) = await b.OpenSessionAsync("a", a);

        Assert.Null(outbound.CloseReason);
    }

    [Fact]
    public async Task Open_streams_are_limited_but_probes_still_get_a_response()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a", options => options with { MaxConnections = 1 });
        var b = await cluster.StartAsync("b");
        var (first, accepted) = await b.OpenSessionAsync("a", a);
        var reading = accepted.ReadToEndAsync();

        var error = await Assert.ThrowsAsync<IOException>(() => b.ConnectSessionAsync("a", Cancellation));
        Assert.Contains("reached its connection limit", error.Message, StringComparison.Ordinal);
        Assert.Equal(ProbeOutcome.Answered, (await b.ProbeAsync("a", Cancellation)).Outcome);

        await first.DisposeAsync();
        Assert.Empty(await reading.SoonAsync());
        await Eventually.TrueAsync(() => a.OpenConnections == 0);
        var (next, _) = await b.OpenSessionAsync("a", a);
        Assert.Null(next.CloseReason);
    }

    [Fact]
    public async Task A_closed_stream_frees_its_slot_even_if_nobody_reads_it()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a", options => options with { MaxConnections = 1 });
        var b = await cluster.StartAsync("b");
        var (first, unread) = await b.OpenRaftAsync("a", a);
        Assert.True(first.TrySend("pending"));

        await first.DisposeAsync();

        await Eventually.TrueAsync(() => a.OpenConnections == 1); // The channel remains, without its connection.
        await b.OpenRaftAsync("a", a);
        Assert.Equal(["pending"], await unread.ReadToEndAsync().SoonAsync());
    }

    /// <summary>Returns null if the port closed the connection before the connect completed.</summary>
    private static async Task<RawPeer?> TryConnectAsync(ClusterPort port)
    {
        try
        {
            return await RawPeer.ConnectAsync(port);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.ConnectionReset)
        {
            return null;
        }
    }
}
