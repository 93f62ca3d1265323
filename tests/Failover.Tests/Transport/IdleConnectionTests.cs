using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Rule 6: the connection that the host of a process closes when the process ends.</summary>
public sealed class IdleConnectionTests
{
    private const int Watched = 3022;

    private readonly Lazy<TestAuthority> _authority = new(() => new TestAuthority());

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("plain")]
    [InlineData("encrypted")]
    [InlineData("in memory")]
    public async Task The_idle_connection_closes_when_the_process_stops_acting_and_not_with_its_sessions(string how)
    {
        await using var cluster = new PortCluster(how == "in memory" ? new InMemoryNetwork() : null);
        Func<ClusterPortOptions, ClusterPortOptions>? change = how == "encrypted" ? options => options with { Security = Secure(options) } : null;
        var (a, b) = (await cluster.StartAsync("a", change), await cluster.StartAsync("b", change));
        var ended = new TaskCompletionSource();
        using var watching = new CancellationTokenSource();
        var holding = a.WatchAsync(b.Options.Identity, cluster.Addresses["b"].ToString()!, () => ended.TrySetResult(), watching.Token);
        await cluster.Log.WaitForAsync(Watched, "member b");

        await b.CloseSessionsAsync().SoonAsync();
        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);
        Assert.False(ended.Task.IsCompleted);

        await b.DisposeAsync();
        await ended.Task.SoonAsync();
        await watching.CancelAsync();
        await holding.SoonAsync();
    }

    [Fact]
    public async Task The_idle_connection_is_replaced_before_a_firewall_drops_it_without_signalling_a_crash()
    {
        var clock = new ManualTime();
        await using var cluster = new PortCluster(timeProvider: clock);
        var (a, b) = (await cluster.StartAsync("a"), await cluster.StartAsync("b"));
        var hasEnded = false;
        using var watching = new CancellationTokenSource();
        var holding = a.WatchAsync(b.Options.Identity, cluster.Addresses["b"].ToString()!, () => hasEnded = true, watching.Token);

        await clock.PassAsync(TimeSpan.FromMilliseconds(100));
        await clock.PassAsync(TimeSpan.FromMilliseconds(500));
        for (var replacement = 0; replacement < 2; replacement++)
        {
            await clock.PassAsync(TimeSpan.FromMinutes(1));
            await clock.PassAsync(TimeSpan.FromMilliseconds(500));
        }

        await Eventually.TrueAsync(() => cluster.Log.Entries.Count(entry => entry.Id == Watched) == 3);
        await Eventually.TrueAsync(() => b.OpenConnections == 1, () => $"{b.OpenConnections} connections");
        await watching.CancelAsync();
        await holding.SoonAsync();
        await Eventually.TrueAsync(() => b.OpenConnections == 0, () => $"{b.OpenConnections} connections");
        Assert.False(hasEnded);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Replacing_the_idle_connection_throws_on_neither_side(bool isEncrypted)
    {
        var isThisTest = new AsyncLocal<bool> { Value = true };
        var clock = new ManualTime();
        await using var cluster = new PortCluster(timeProvider: clock);
        Func<ClusterPortOptions, ClusterPortOptions>? change = isEncrypted ? options => options with { Security = Secure(options) } : null;
        var (a, b) = (await cluster.StartAsync("a", change), await cluster.StartAsync("b", change));
        using var watching = new CancellationTokenSource();
        var holding = a.WatchAsync(b.Options.Identity, cluster.Addresses["b"].ToString()!, () => { }, watching.Token);
        await clock.PassAsync(TimeSpan.FromMilliseconds(100));
        await clock.PassAsync(TimeSpan.FromMilliseconds(500));
        var thrown = new ConcurrentQueue<Exception>();
        AppDomain.CurrentDomain.FirstChanceException += Record;
        try
        {
            await clock.PassAsync(TimeSpan.FromMinutes(1));
            await clock.PassAsync(TimeSpan.FromMilliseconds(500));
            await Eventually.TrueAsync(() => cluster.Log.Entries.Count(entry => entry.Id == Watched) == 2 && b.OpenConnections == 1);
        }
        finally
        {
            AppDomain.CurrentDomain.FirstChanceException -= Record;
            await watching.CancelAsync();
        }

        await holding.SoonAsync();
        Assert.Empty(thrown);

        void Record(object? sender, FirstChanceExceptionEventArgs thrownNow)
        {
            if (isThisTest.Value)
            {
                thrown.Enqueue(thrownNow.Exception);
            }
        }
    }

    [Fact]
    public async Task There_is_no_idle_connection_behind_a_proxy()
    {
        await using var cluster = new PortCluster();
        var (a, b) = (await cluster.StartAsync("a"), await cluster.StartAsync("b"));
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        using var watching = new CancellationTokenSource();
        var holding = a.WatchAsync(b.Options.Identity, proxy.LocalEndpoint.ToString()!, () => Assert.Fail("It was held."), watching.Token);
        using (var outer = await proxy.AcceptTcpClientAsync(Cancellation))
        using (var inner = new TcpClient())
        {
            await inner.ConnectAsync((IPEndPoint)cluster.Addresses["b"], Cancellation);
            var answering = inner.GetStream().CopyToAsync(outer.GetStream(), Cancellation);
            await outer.GetStream().CopyToAsync(inner.GetStream(), Cancellation).SoonAsync(); // Until the watching side closes it.
            inner.Client.Shutdown(SocketShutdown.Send);
            await Record.ExceptionAsync(() => answering.SoonAsync());
        }

        await watching.CancelAsync();
        await holding.SoonAsync();
        Assert.DoesNotContain(cluster.Log.Entries, entry => entry.Id == Watched);
    }

    /// <summary>Nothing is sent on these connections, so a lost close would otherwise never be detected.</summary>
    [Fact]
    public async Task Superseded_idle_connections_are_closed()
    {
        await using var cluster = new PortCluster();
        var b = await cluster.StartAsync("b");
        var peers = new List<RawPeer>();
        for (var count = 0; count < 10; count++)
        {
            var peer = await RawPeer.ConnectAsync(b);
            await peer.SendAsync(new HandshakeRequest(ProtocolVersions.Current, StreamKind.Idle, "test", new("a", Guid.NewGuid()), "b"));
            Assert.Equal(ResponseCode.Accepted, (await peer.ReadResponseAsync()).Code);
            peers.Add(peer);
        }

        // They are registered shortly after the response, so two consecutive ones may be reordered.
        await Task.WhenAll(peers.Take(3).Select(peer => peer.ReadEndAsync()));
        await Eventually.TrueAsync(() => b.OpenConnections == 4, () => $"{b.OpenConnections} connections");
        peers.ForEach(peer => peer.Dispose());
    }

    [Fact]
    public async Task Keep_alive_probes_can_be_stopped_on_encrypted_connections_too()
    {
        var network = new TcpClusterNetwork(TimeProvider.System);
        await using var listener = await network.BindAsync(new IPEndPoint(IPAddress.Loopback, 0), Cancellation);
        var outbound = await network.ConnectAsync(listener.EndPoint, Cancellation);
        await using var cluster = new PortCluster();
        await using var secured = Secure(cluster.OptionsOf("a")).SecureOutbound(outbound, "b", cluster.Addresses["b"]);
        var socket = secured.Socket!;
        Assert.NotEqual(0, (int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive)!);

        SocketTuning.StopKeepAlive(secured);
        Assert.Equal(0, (int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive)!);
        secured.Abort();
    }

    private TlsConnections Secure(ClusterPortOptions options)
    {
        var credentials = new Credentials(_authority.Value.Issue(options.Self), [], [_authority.Value.Root]);
        return new TlsConnections(new MemberNames("test", options.Members), TlsMode.Required, () => credentials);
    }
}
