using System.Net;
using System.Net.Sockets;
using Failover.Transport;

namespace Failover.Tests.Platforms;

/// <summary>Which errors of an accept end the listener, and with it the member.</summary>
public sealed class TcpConnectionListenerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Connections_that_are_reset_before_they_are_accepted_do_not_fail_the_listener()
    {
        using var socket = Listen();
        await using var listener = new TcpConnectionListener(socket, new ReaderThreads());

        // Bound first, so that it cannot get the port of a connection that was reset.
        using var healthy = Bind();
        for (var i = 0; i < 3; i++)
        {
            using var reset = Bind();
            await reset.ConnectAsync(listener.EndPoint, Cancellation);
            reset.LingerState = new LingerOption(enable: true, seconds: 0);
        }

        await healthy.ConnectAsync(listener.EndPoint, Cancellation);

        // Linux returns the connections that were reset, whereas other systems can report an error for each.
        EndPoint? remote = null;
        while (!healthy.LocalEndPoint!.Equals(remote))
        {
            await using var accepted = await listener.AcceptAsync(Cancellation).SoonAsync();
            Assert.NotNull(accepted);
            remote = accepted.RemoteEndPoint;
        }
    }

    [Fact]
    public async Task A_socket_that_no_longer_listens_fails_the_listener()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux can shut down a listening socket.");
        using var socket = Listen();
        await using var listener = new TcpConnectionListener(socket, new ReaderThreads());

        socket.Shutdown(SocketShutdown.Both);

        var error = await Assert.ThrowsAsync<SocketException>(async () => await listener.AcceptAsync(Cancellation).SoonAsync());
        Assert.Equal(SocketError.InvalidArgument, error.SocketErrorCode);
    }

    private static Socket Listen()
    {
        var socket = Bind();
        socket.Listen();
        return socket;
    }

    private static Socket Bind()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }
}
