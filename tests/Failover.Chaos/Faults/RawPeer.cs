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
    public static async Task<byte[]> AskAsync(IPEndPoint address, byte[] bytes)
    {
        using var patience = new CancellationTokenSource(HangTimeout);
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        using var answer = new MemoryStream();
        try
        {
            await socket.ConnectAsync(address, patience.Token);
            await socket.SendAsync(bytes, patience.Token);
            var buffer = new byte[1_024];
            while (answer.Length <= HeaderBytes && await socket.ReceiveAsync(buffer, patience.Token) is > 0 and var count)
            {
                answer.Write(buffer, 0, count);
            }
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            // On a reset or timeout, return the bytes received so far.
        }

        return answer.ToArray();
    }

    public static bool IsUnsupportedVersion(byte[] answer) => Code(answer) == UnsupportedVersion;

    public static bool IsAcceptance(byte[] answer) => Code(answer) == Accepted;

    private static byte? Code(byte[] answer) =>
        answer.AsSpan().StartsWith("FOV!"u8) && answer.Length > HeaderBytes ? answer[HeaderBytes] : null;
}
