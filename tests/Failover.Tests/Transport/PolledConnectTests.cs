using System.Net;
using System.Net.Sockets;
using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>The connect of sockets that get a reader thread.</summary>
public sealed class PolledConnectTests : IDisposable
{
    /// <summary>More connections than any system queues for a listener with a backlog of 1.</summary>
    private const int MaxQueued = 16;

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromMilliseconds(300);

    private readonly List<Socket> _sockets = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());

    [Fact]
    public void A_connected_socket_knows_both_addresses()
    {
        var (listener, socket) = (Listen(), CreateSocket());

        PolledConnect.Run(socket, (IPEndPoint)listener.LocalEndPoint!, Token);

        using var accepted = listener.Accept();
        Assert.Equal(accepted.LocalEndPoint, socket.RemoteEndPoint);
        Assert.Equal(accepted.RemoteEndPoint, socket.LocalEndPoint);
    }

    [Fact]
    public async Task A_connect_without_a_listener_is_refused_and_a_cancelled_one_is_not()
    {
        using var port = new ReservedPort();
        var (network, address) = (new TcpClusterNetwork(TimeProvider.System), new IPEndPoint(IPAddress.Loopback, port.Number));

        var refused = await Assert.ThrowsAsync<SocketException>(() => network.ConnectWithReaderThreadAsync(address, Token).SoonAsync());

        Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => network.ConnectWithReaderThreadAsync(address, new CancellationToken(true)).SoonAsync());
    }

    /// <summary>Closing the socket would not end a blocking connect on macOS or on Linux 5.15.</summary>
    [Fact]
    public async Task An_attempt_without_a_response_ends_at_its_timeout_while_its_socket_is_open()
    {
        Requires.Linux("a listener that drops connection attempts while its queue is full");
        var address = (IPEndPoint)Listen().LocalEndPoint!;
        Socket? cancelled = null;
        for (var attempt = 0; attempt < MaxQueued && cancelled is null; attempt++)
        {
            var socket = CreateSocket();
            cancelled = await Task.Run(() => TimesOut(socket, address), Token).SoonAsync() ? socket : null;
        }

        Assert.NotNull(cancelled);
        Assert.False(cancelled.SafeHandle.IsClosed);
        Assert.False(cancelled.Connected);
    }

    private static bool TimesOut(Socket socket, IPEndPoint address)
    {
        using var timeout = new CancellationTokenSource(ConnectTimeout);
        try
        {
            PolledConnect.Run(socket, address, timeout.Token);
            return false;
        }
        catch (OperationCanceledException)
        {
            return true;
        }
    }

    private Socket Listen()
    {
        var listener = CreateSocket();
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen(backlog: 1);
        return listener;
    }

    private Socket CreateSocket()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        _sockets.Add(socket);
        return socket;
    }
}
