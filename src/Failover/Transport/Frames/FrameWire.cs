using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;

namespace Failover.Transport;

/// <summary>The wire format of a frame: a four-byte little-endian length, followed by the payload.</summary>
internal static class FrameWire
{
    public const int HeaderBytes = sizeof(int);

    public static void Write(PipeWriter output, ReadOnlySpan<byte> frame)
    {
        BinaryPrimitives.WriteInt32LittleEndian(output.GetSpan(HeaderBytes), frame.Length);
        output.Advance(HeaderBytes);
        output.Write(frame);
    }

    /// <summary>Reads the next frame, or returns null if the stream ended cleanly.</summary>
    /// <exception cref="InvalidDataException">The length is out of range, or the stream ends in the middle of a frame.</exception>
    public static async ValueTask<byte[]?> ReadAsync(PipeReader input, int maxFrameBytes, CancellationToken cancellationToken)
    {
        var read = await input.ReadAtLeastAsync(HeaderBytes, cancellationToken).ConfigureAwait(false);
        if (read.Buffer.IsEmpty)
        {
            return null;
        }

        if (read.Buffer.Length < HeaderBytes)
        {
            throw Truncated(read.Buffer.Length);
        }

        var length = ReadLength(read.Buffer);
        if (length <= 0 || length > maxFrameBytes)
        {
            throw new InvalidDataException($"a frame of {(uint)length} bytes is not allowed; the limits are 1 and {maxFrameBytes}");
        }

        var total = HeaderBytes + length;
        if (read.Buffer.Length < total)
        {
            input.AdvanceTo(read.Buffer.Start);
            read = await input.ReadAtLeastAsync(total, cancellationToken).ConfigureAwait(false);
            if (read.Buffer.Length < total)
            {
                throw Truncated(read.Buffer.Length);
            }
        }

        var frame = read.Buffer.Slice(HeaderBytes, length);
        var copy = frame.ToArray();
        input.AdvanceTo(frame.End);
        return copy;
    }

    private static int ReadLength(in ReadOnlySequence<byte> buffer)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        buffer.Slice(0, HeaderBytes).CopyTo(header);
        return BinaryPrimitives.ReadInt32LittleEndian(header);
    }

    private static InvalidDataException Truncated(long bytes) =>
        new($"the stream ended in the middle of a frame, after {bytes} of its bytes");
}
