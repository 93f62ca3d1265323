using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Failover.Storage;

/// <summary>The stored and transmitted form of a snapshot: magic number, position, length and SHA-256, followed by the state.</summary>
internal static class SnapshotFormat
{
    private const ulong Magic = 0x31_50_4E_53_4C_4F_41_46; // "FAOLSNP1", little-endian
    private const int DescriptionLength = 32;
    private const int HeaderLength = DescriptionLength + SHA256.HashSizeInBytes;

    public static byte[] Encode(LogPosition position, ReadOnlySpan<byte> state) =>
        [.. CreateHeader(position, new ReadOnlySequence<byte>(state.ToArray())), .. state];

    /// <summary>Returns the bytes that precede the state.</summary>
    public static byte[] CreateHeader(LogPosition position, ReadOnlySequence<byte> state)
    {
        var content = new byte[HeaderLength];
        BinaryPrimitives.WriteUInt64LittleEndian(content, Magic);
        BinaryPrimitives.WriteInt64LittleEndian(content.AsSpan(8), position.Index);
        BinaryPrimitives.WriteInt64LittleEndian(content.AsSpan(16), position.RaftTerm);
        BinaryPrimitives.WriteInt64LittleEndian(content.AsSpan(24), state.Length);
        Hash(content, state, content.AsSpan(DescriptionLength, SHA256.HashSizeInBytes));
        return content;
    }

    /// <summary>Returns a snapshot's total length from its first bytes, or null if they are not a header. Verifies no checksum.</summary>
    public static long? ReadLength(ReadOnlySpan<byte> start)
    {
        if (start.Length < HeaderLength || BinaryPrimitives.ReadUInt64LittleEndian(start) != Magic)
        {
            return null;
        }

        var stateLength = BinaryPrimitives.ReadInt64LittleEndian(start[24..]);
        return stateLength is >= 0 and <= int.MaxValue ? HeaderLength + stateLength : null;
    }

    public static bool TryDecode(ReadOnlyMemory<byte> content, out LogPosition position, out ReadOnlyMemory<byte> state)
    {
        position = default;
        state = default;
        if (ReadLength(content.Span) != content.Length)
        {
            return false;
        }

        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        Hash(content.Span, new ReadOnlySequence<byte>(content[HeaderLength..]), hash);
        position = new LogPosition(
            BinaryPrimitives.ReadInt64LittleEndian(content.Span[8..]), BinaryPrimitives.ReadInt64LittleEndian(content.Span[16..]));
        state = content[HeaderLength..];
        return hash.SequenceEqual(content.Span.Slice(DescriptionLength, SHA256.HashSizeInBytes));
    }

    private static void Hash(ReadOnlySpan<byte> header, ReadOnlySequence<byte> state, Span<byte> destination)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(header[..DescriptionLength]);
        foreach (var piece in state)
        {
            hash.AppendData(piece.Span);
        }

        hash.GetHashAndReset(destination);
    }
}
