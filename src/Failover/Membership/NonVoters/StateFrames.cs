using Failover.Following;
using Failover.Serialization;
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

    /// <summary>The maximum size of a response, in which a snapshot counts without its Base64 encoding.</summary>
    private const int MaxBytes = 512 * 1024 * 1024;

    /// <summary>
    /// Encodes a response as its frames are enumerated. The first byte of a frame indicates whether more follow. The next frame reuses its
    /// memory, which is safe because the reader requests that one only after it has consumed this one.
    /// </summary>
    public static IEnumerable<ReadOnlyMemory<byte>> Encode(StateUpdate response)
    {
        byte[]? frame = null;
        foreach (var chunk in Chunk.Split(UpdateEncoder.Encode(response), ChunkLength))
        {
            var length = 1 + chunk.Bytes.Length;
            frame ??= new byte[length];
            frame[0] = chunk.IsLast ? (byte)0 : (byte)1;
            chunk.Bytes.CopyTo(frame.AsMemory(1));
            yield return frame.AsMemory(0, length);
        }
    }

    /// <summary>Sends a request, and reads the whole response.</summary>
    /// <param name="channel">The channel to the voter.</param>
    /// <param name="frames">The frames that the channel receives.</param>
    /// <param name="query">The request.</param>
    /// <param name="beforeChunk">Awaited before each chunk is requested, with the number of chunks received so far.</param>
    /// <exception cref="IOException">The channel has closed.</exception>
    /// <exception cref="InvalidDataException">The response is malformed or too large.</exception>
    public static async Task<UpdateDecoder> RequestAsync(
        IFrameChannel channel, IAsyncEnumerator<ReadOnlyMemory<byte>> frames, StateQuery query, Func<int, Task> beforeChunk)
    {
        var response = new UpdateDecoder();
        ReadOnlyMemory<byte> request = CoreCodec.Encode(query);
        for (var received = 0; ; received++)
        {
            await beforeChunk(received).ConfigureAwait(false);
            if (!channel.TrySend(received == 0 ? request : NextChunk) || !await frames.MoveNextAsync().ConfigureAwait(false))
            {
                throw new IOException($"the channel closed: {channel.CloseReason}");
            }

            var chunk = new Chunk(frames.Current[1..], IsLast: frames.Current.Span[0] == 0);
            response.Add(chunk);
            if (response.Length > MaxBytes)
            {
                throw new InvalidDataException($"the state is larger than {MaxBytes} bytes");
            }

            if (chunk.IsLast)
            {
                return response;
            }
        }
    }
}
