using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>The socket behavior of the operating system, and how the network layer reports it.</summary>
public sealed class TcpClusterNetworkTests
{
    private readonly TcpClusterNetwork _network = new(TimeProvider.System);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    [Fact]
    public async Task Both_ends_know_both_addresses()
    {
        await using var listener = await _network.BindAsync(AnyPort, Cancellation);
        var (outbound, accepted) = await ConnectAsync(listener, listener.EndPoint);
        await using (outbound)
        await using (accepted)
        {
            Assert.Equal(listener.EndPoint, outbound.RemoteEndPoint);
            Assert.Equal(listener.EndPoint, accepted.LocalEndPoint);
            Assert.Equal(outbound.LocalEndPoint, accepted.RemoteEndPoint);
        }
    }

    [Fact]
    public async Task A_host_name_works_on_both_sides()
    {
        await using var listener = await _network.BindAsync(new DnsEndPoint("localhost", 0), Cancellation);
        var (outbound, accepted) = await ConnectAsync(
            listener, new DnsEndPoint("localhost", ((IPEndPoint)listener.EndPoint).Port));
        await outbound.DisposeAsync();
        await accepted.DisposeAsync();
        Assert.True(IPAddress.IsLoopback(((IPEndPoint)listener.EndPoint).Address));
    }

    [Fact]
    public async Task Another_host_name_listens_on_all_addresses()
    {
        await using var listener = await _network.BindAsync(new DnsEndPoint("this-host.invalid", 0), Cancellation);
        var port = ((IPEndPoint)listener.EndPoint).Port;
        var (outbound, accepted) = await ConnectAsync(listener, new IPEndPoint(IPAddress.Loopback, port));
        await outbound.DisposeAsync();
        await accepted.DisposeAsync();
    }

    [Fact]
    public async Task A_port_can_be_listened_on_again_at_once_but_not_twice()
    {
        var listener = await _network.BindAsync(AnyPort, Cancellation);
        var address = listener.EndPoint;
        for (var life = 0; life < 5; life++)
        {
            var inUse = await Assert.ThrowsAsync<SocketException>(() => _network.BindAsync(address, Cancellation).AsTask());
            Assert.Equal(SocketError.AddressAlreadyInUse, inUse.SocketErrorCode);

            // The accepting side closes first, so that TIME_WAIT is at the listener's port.
            var (outbound, accepted) = await ConnectAsync(listener, address);
            await accepted.DisposeAsync();
            await outbound.DisposeAsync();
            await listener.DisposeAsync();
            listener = await BindAgainAsync(address);
        }

        await listener.DisposeAsync();
    }

    [Fact]
    public async Task A_name_with_two_addresses_cannot_be_listened_on_twice()
    {
        Requires.SeveralLoopbackAddresses();
        var network = new TcpClusterNetwork(
            TimeProvider.System, _ => Task.FromResult<IPAddress[]>([IPAddress.Loopback, IPAddress.Parse("127.0.0.2")]));
        await using var first = await network.BindAsync(new DnsEndPoint("localhost", 0), Cancellation);
        var name = new DnsEndPoint("localhost", ((IPEndPoint)first.EndPoint).Port);

        var inUse = await Assert.ThrowsAsync<SocketException>(() => network.BindAsync(name, Cancellation).AsTask());

        Assert.Equal(SocketError.AddressAlreadyInUse, inUse.SocketErrorCode);
    }

    [Fact]
    public void An_unsupported_socket_option_does_not_prevent_the_others()
    {
        // A UDP socket rejects every TCP option.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        Assert.Throws<SocketException>(() => socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3));

        SocketTuning.Configure(socket);

        if (!OperatingSystem.IsWindows())
        {
            Assert.NotEqual(0, (int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive)!);
        }
    }

    [Fact]
    public async Task A_connect_without_a_listener_is_refused_and_a_cancelled_one_is_not()
    {
        // Not a closed listener, because that still accepts connections while a starting child process holds a copy of it.
        using var port = new ReservedPort();
        var address = new IPEndPoint(IPAddress.Loopback, port.Number);

        var refused = await Assert.ThrowsAsync<SocketException>(() => _network.ConnectAsync(address, Cancellation).AsTask());

        Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => _network.ConnectAsync(address, new CancellationToken(true)).AsTask());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_peer_sees_a_close_at_once_and_all_that_was_sent_before_a_disposal(bool abort)
    {
        await using var listener = await _network.BindAsync(AnyPort, Cancellation);
        var (outbound, accepted) = await ConnectAsync(listener, listener.EndPoint);
        var closed = accepted.Closed.CancelledAsync();
        if (abort)
        {
            outbound.Abort();
            await closed.SoonAsync(); // Without a reader.
            var error = await Assert.ThrowsAsync<IOException>(() => accepted.Input.ReadAsync(Cancellation).SoonAsync());
            Assert.Equal(SocketError.ConnectionReset, Assert.IsType<SocketException>(error.InnerException).SocketErrorCode);
        }
        else
        {
            var reading = accepted.Input.ReadAtLeastAsync(300_000, Cancellation).AsTask();
            await outbound.WriteAsync(new byte[300_000], Cancellation);
            await outbound.DisposeAsync();
            var read = await reading.SoonAsync();
            Assert.Equal(300_000, read.Buffer.Length);
            accepted.Input.AdvanceTo(read.Buffer.End);
            Assert.True((await accepted.Input.ReadAsync(Cancellation).SoonAsync()).IsCompleted);
        }

        await closed.SoonAsync();
        await accepted.DisposeAsync();
        await outbound.DisposeAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_local_close_ends_a_pending_read_and_write_and_is_reported_as_local(bool abort)
    {
        await using var listener = await _network.BindAsync(AnyPort, Cancellation);
        var (outbound, accepted) = await ConnectAsync(listener, listener.EndPoint);
        var reading = outbound.Input.ReadAsync(Cancellation).AsTask();
        var writing = WriteForeverAsync(outbound);

        if (abort)
        {
            outbound.Abort();
        }
        else
        {
            await outbound.DisposeAsync().AsTask().SoonAsync();
        }

        await Assert.ThrowsAsync<ClosedLocallyException>(() => reading.SoonAsync());
        await Assert.ThrowsAsync<ClosedLocallyException>(() => writing.SoonAsync());
        await outbound.Closed.CancelledAsync();
        await outbound.DisposeAsync().AsTask().SoonAsync();
        await accepted.DisposeAsync().AsTask().SoonAsync();
    }

    [Fact]
    public async Task A_killed_process_is_seen_at_once()
    {
        Requires.Unix("a shell with /dev/tcp");
        await using var cluster = new PortCluster();
        var port = await cluster.StartAsync("a");
        var request = new HandshakeRequest(ProtocolVersions.Current, StreamKind.Session, "test", new("b", Guid.NewGuid()), "a").Encode();
        var escaped = string.Concat(request.Select(each => $"\\x{each:x2}"));
        using var process = Process.Start(new ProcessStartInfo("bash")
        {
            ArgumentList =
            {
                "-c", $"exec 3<>/dev/tcp/127.0.0.1/{((IPEndPoint)port.LocalEndPoint!).Port}; printf '{escaped}' >&3; read -r never <&3; read -r never <&3",
            },
        })!;
        var session = await port.AcceptedSessions.ReadAsync(Cancellation).SoonAsync();
        var reading = session.ReadToEndAsync();
        Assert.False(reading.IsCompleted);

        var killed = Stopwatch.GetTimestamp();
        process.Kill();
        Assert.Empty(await reading.SoonAsync());
        var elapsed = Stopwatch.GetElapsedTime(killed);

        TestContext.Current.TestOutputHelper?.WriteLine($"Seen after {elapsed.TotalMilliseconds:f1} ms.");
        await session.DisposeAsync();
    }

    private static async Task WriteForeverAsync(Connection connection)
    {
        var chunk = new byte[64 * 1024];
        while (true)
        {
            await connection.WriteAsync(chunk, Cancellation);
        }
    }

    /// <summary>
    /// A child process that another test is starting holds a copy of the closed listener until it calls exec. The retries end long before
    /// TIME_WAIT does.
    /// </summary>
    private async Task<IConnectionListener> BindAgainAsync(EndPoint address)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await _network.BindAsync(address, Cancellation);
            }
            catch (SocketException error) when (error.SocketErrorCode == SocketError.AddressAlreadyInUse && attempt < 50)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, Cancellation);
            }
        }
    }

    private async Task<(Connection Outbound, Connection Accepted)> ConnectAsync(IConnectionListener listener, EndPoint address)
    {
        var accepting = listener.AcceptAsync(Cancellation);
        var outbound = await _network.ConnectAsync(address, Cancellation);
        return (outbound, (await accepting.SoonAsync())!);
    }
}
