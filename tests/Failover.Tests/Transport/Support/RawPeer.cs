using System.Net;
using System.Net.Sockets;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>A peer that sends arbitrary bytes.</summary>
internal sealed class RawPeer : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<RawPeer> ConnectAsync(ClusterPort port)
    {
        var peer = new RawPeer();
        await peer._socket.ConnectAsync((IPEndPoint)port.LocalEndPoint!, Cancellation);
        return peer;
    }

    public async Task SendAsync(params byte[] bytes) => await _socket.SendAsync(bytes, Cancellation).SoonAsync();

    public Task SendAsync(HandshakeRequest request) => SendAsync(request.Encode());

    public void EndSending() => _socket.Shutdown(SocketShutdown.Send);

    public async Task<HandshakeResponse> ReadResponseAsync()
    {
        var header = WireHeader.Read(await ReadAsync(WireHeader.Size));
        Assert.Equal(WireHeader.ResponseMagic, header.Magic);
        return HandshakeResponse.Decode(header.Versions, await ReadAsync(header.BodyBytes));
    }

    /// <summary>Completes when the port closes the connection; bytes before that are a failure.</summary>
    public async Task ReadEndAsync()
    {
        try
        {
            Assert.Equal(0, await _socket.ReceiveAsync(new byte[1], Cancellation).SoonAsync());
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.ConnectionReset)
        {
            // A reset also closes the connection.
        }
    }

    public void Dispose() => _socket.Dispose();

    private async Task<byte[]> ReadAsync(int count)
    {
        var bytes = new byte[count];
        for (var read = 0; read < count;)
        {
            var got = await _socket.ReceiveAsync(bytes.AsMemory(read), Cancellation).SoonAsync();
            Assert.True(got > 0, "The port closed the connection without an answer.");
            read += got;
        }

        return bytes;
    }
}
