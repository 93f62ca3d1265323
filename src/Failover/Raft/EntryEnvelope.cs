using System.Buffers.Binary;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>
/// Wraps an entry with its length and a checksum that also covers its Raft term, to detect truncation in transit and corruption on disk.
/// </summary>
internal static class EntryEnvelope
{
    /// <summary>The maximum length of an entry in bytes.</summary>
    public const int MaxEntryLength = 4 * 1024 * 1024;

    /// <summary>Length and checksum, four bytes each.</summary>
    public const int HeaderLength = 8;

    public static byte[] Seal(long raftTerm, ReadOnlySpan<byte> entry)
    {
        var envelope = new byte[HeaderLength + entry.Length];
        BinaryPrimitives.WriteInt32LittleEndian(envelope, entry.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(envelope.AsSpan(4), Crc32C.Compute(raftTerm, entry));
        entry.CopyTo(envelope.AsSpan(HeaderLength));
        return envelope;
    }

    public static bool TryOpen(long raftTerm, ReadOnlyMemory<byte> envelope, out ReadOnlyMemory<byte> entry)
    {
        entry = default;
        if (envelope.Length < HeaderLength
            || BinaryPrimitives.ReadInt32LittleEndian(envelope.Span) != envelope.Length - HeaderLength)
        {
            return false;
        }

        entry = envelope[HeaderLength..];
        return BinaryPrimitives.ReadUInt32LittleEndian(envelope.Span[4..]) == Crc32C.Compute(raftTerm, entry.Span);
    }
}
