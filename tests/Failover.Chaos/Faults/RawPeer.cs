using System.Net;
using System.Net.Sockets;

namespace Failover.Chaos.Faults;

/// <summary>Sends raw bytes to a cluster port, like a different version or an unrelated program.</summary>
internal static class RawPeer
{
    private const int HeaderBytes = 8;
    private const byte Accepted = 0;
    private const byte UnsupportedVersion = 1;

    private static readonly TimeSpan HangTimeout = TimeSpan.FromSeconds(15);

    /// <summary>A request header: "FOV?", the lowest and highest version, and the payload length.</summary>
    public static byte[] LaterProtocol { get; } = [(byte)'F', (byte)'O', (byte)'V', (byte)'?', 200, 201, 4, 0, 1, 2, 3, 4];

    /// <summary>Sends bytes, and returns the response, or whatever was received before the connection closed or timed out.</summary>
    public static async Task<byte[]> SendAsync(IPEndPoint address, byte[] bytes)
    {
        using var timeout = new CancellationTokenSource(HangTimeout);
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        using var response = new MemoryStream();
        try
        {
            await socket.ConnectAsync(address, timeout.Token);
            await socket.SendAsync(bytes, timeout.Token);
            var buffer = new byte[1_024];
            while (response.Length <= HeaderBytes && await socket.ReceiveAsync(buffer, timeout.Token) is > 0 and var count)
            {
                response.Write(buffer, 0, count);
            }
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            // On a reset or timeout, return the bytes received so far.
        }

        return response.ToArray();
    }

    public static bool IsUnsupportedVersion(byte[] response) => Code(response) == UnsupportedVersion;

    public static bool IsAcceptance(byte[] response) => Code(response) == Accepted;

    private static byte? Code(byte[] response) =>
        response.AsSpan().StartsWith("FOV!"u8) && response.Length > HeaderBytes ? response[HeaderBytes] : null;
}
