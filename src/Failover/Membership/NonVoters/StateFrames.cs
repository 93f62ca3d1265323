using System.Buffers;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>
/// The framing that transfers state from a voter to a non-voting member. A response is split into chunks, and the reader requests each one,
/// so that data never queues up for a slow reader.
/// </summary>
internal static class StateFrames
{
    /// <summary>The maximum chunk size, in bytes.</summary>
    public const int ChunkLength = 256 * 1024;

    /// <summary>Requests the next chunk. It is shorter than any query.</summary>
    public static readonly ReadOnlyMemory<byte> NextChunk = new byte[] { 0 };

    private const int MaxBytes = 512 * 1024 * 1024;

    /// <summary>Removes the next chunk from a response, and returns its frame. The first byte indicates whether more follow.</summary>
    public static byte[] TakeChunk(ref ReadOnlyMemory<byte> rest)
    {
        var chunk = rest[..Math.Min(rest.Length, ChunkLength)];
        rest = rest[chunk.Length..];
        var frame = new byte[1 + chunk.Length];
        frame[0] = rest.IsEmpty ? (byte)0 : (byte)1;
        chunk.Span.CopyTo(frame.AsSpan(1));
        return frame;
    }

    /// <summary>Sends a request, and reads the whole response.</summary>
    /// <exception cref="IOException">The channel has closed.</exception>
    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public static async Task<ReadOnlyMemory<byte>> RequestAsync(
        IFrameChannel channel, IAsyncEnumerator<ReadOnlyMemory<byte>> frames, ReadOnlyMemory<byte> request, Action restartTimeout)
    {
        var response = new ArrayBufferWriter<byte>();
        while (true)
        {
            restartTimeout();
            if (!channel.TrySend(response.WrittenCount == 0 ? request : NextChunk) || !await frames.MoveNextAsync().ConfigureAwait(false))
            {
                throw new IOException($"the channel closed: {channel.CloseReason}");
            }

            var frame = frames.Current;
            if (response.WrittenCount + frame.Length > MaxBytes)
            {
                throw new InvalidDataException($"the state is larger than {MaxBytes} bytes");
            }

            response.Write(frame.Span[1..]);
            if (frame.Span[0] == 0)
            {
                return response.WrittenMemory;
            }
        }
    }
}
