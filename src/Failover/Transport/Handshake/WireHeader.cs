using System.Buffers.Binary;

namespace Failover.Transport;

/// <summary>
/// The first eight bytes in each direction: magic number, lowest and highest protocol version, and body length. This layout never changes,
/// so any two releases can exchange their versions.
/// </summary>
internal readonly record struct WireHeader(uint Magic, ProtocolVersions Versions, int BodyBytes)
{
    public const int Size = 8;

    public const int MaxBodyBytes = 1024;

    /// <summary>"FOV?", which starts a request.</summary>
    public const uint RequestMagic = 0x3F564F46;

    /// <summary>"FOV!", which starts a response. It differs from the request's so that an echo is not mistaken for a response.</summary>
    public const uint ResponseMagic = 0x21564F46;

    /// <summary>Builds a complete message. New versions may only append fields to the body, and readers skip unknown fields.</summary>
    public static byte[] Frame(uint magic, ProtocolVersions versions, ReadOnlySpan<byte> body)
    {
        var message = new byte[Size + body.Length];
        BinaryPrimitives.WriteUInt32LittleEndian(message, magic);
        message[4] = versions.Lowest;
        message[5] = versions.Highest;
        BinaryPrimitives.WriteUInt16LittleEndian(message.AsSpan(6), checked((ushort)body.Length));
        body.CopyTo(message.AsSpan(Size));
        return message;
    }

    public static WireHeader Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadUInt32LittleEndian(bytes),
        new ProtocolVersions(bytes[4], bytes[5]),
        BinaryPrimitives.ReadUInt16LittleEndian(bytes[6..]));
}
