using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;

namespace TaskDispatch.Cluster;

/// <summary>
/// The first handshake message on a cluster connection, from which the proxy reads the sender. It consists of an 8-byte header (magic, two
/// versions, body length), the kind, the 16-byte process ID, and the length-prefixed names of the cluster, sender and target.
/// </summary>
/// <param name="Bytes">The raw message.</param>
/// <param name="Sender">The member that opened the connection.</param>
internal sealed record HandshakePrefix(byte[] Bytes, string Sender)
{
    private const int HeaderBytes = 8;
    private const int ClusterAt = HeaderBytes + 1 + 16;

    /// <exception cref="IOException">The connection closed early, or the message is not a handshake.</exception>
    public static async Task<HandshakePrefix> ReadAsync(Socket socket, CancellationToken cancellationToken)
    {
        var header = new byte[HeaderBytes];
        await ReadExactlyAsync(socket, header, cancellationToken);
        var bytes = new byte[HeaderBytes + BinaryPrimitives.ReadUInt16LittleEndian(header.AsSpan(6))];
        header.CopyTo(bytes, 0);
        await ReadExactlyAsync(socket, bytes.AsMemory(HeaderBytes), cancellationToken);
        return new HandshakePrefix(bytes, ReadSender(bytes));
    }

    private static string ReadSender(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > ClusterAt)
        {
            var sender = ClusterAt + 1 + bytes[ClusterAt];
            if (sender < bytes.Length && sender + 1 + bytes[sender] <= bytes.Length)
            {
                return Encoding.UTF8.GetString(bytes.Slice(sender + 1, bytes[sender]));
            }
        }

        throw new IOException("This is not a connection between members.");
    }

    private static async Task ReadExactlyAsync(Socket socket, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        while (buffer.Length > 0)
        {
            var count = await socket.ReceiveAsync(buffer, cancellationToken);
            buffer = count > 0 ? buffer[count..] : throw new IOException("The connection ended within its first message.");
        }
    }
}
