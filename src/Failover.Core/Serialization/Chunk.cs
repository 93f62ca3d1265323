using System.Buffers;

namespace Failover.Serialization;

/// <summary>A part of a byte stream. Its bytes are valid until the next chunk is requested.</summary>
internal readonly record struct Chunk(ReadOnlyMemory<byte> Bytes, bool IsLast)
{
    /// <summary>Regroups pieces of any size into chunks of the given length. Only the last one can be shorter.</summary>
    public static IEnumerable<Chunk> Split(IEnumerable<ReadOnlyMemory<byte>> pieces, int length)
    {
        var buffer = new ArrayBufferWriter<byte>();
        foreach (var piece in pieces)
        {
            var rest = piece;
            while (buffer.WrittenCount + rest.Length > length)
            {
                var missing = length - buffer.WrittenCount;
                buffer.Write(rest.Span[..missing]);
                rest = rest[missing..];
                yield return new Chunk(buffer.WrittenMemory, IsLast: false);
                buffer.ResetWrittenCount();
            }

            buffer.Write(rest.Span);
        }

        yield return new Chunk(buffer.WrittenMemory, IsLast: true);
    }
}
