using System.Buffers.Text;
using Failover.Following;

namespace Failover.Serialization;

/// <summary>Produces the bytes of <see cref="CoreCodec.Encode(StateUpdate)"/> without holding a whole snapshot.</summary>
internal static class UpdateEncoder
{
    /// <summary>A multiple of three, so that only the last block is padded.</summary>
    private const int BlockLength = 3 * 8 * 1024;

    /// <inheritdoc cref="StateCodec.Encode" />
    public static IEnumerable<ReadOnlyMemory<byte>> Encode(StateUpdate update)
    {
        if (update.Snapshot is not { } snapshot)
        {
            yield return CoreCodec.Encode(update);
            yield break;
        }

        var envelope = CoreCodec.Encode(update with { Snapshot = EncodedState.Empty });
        var gap = JsonSearch.FindContent(envelope, "snapshot"u8)!.Value;
        yield return envelope.AsMemory(..gap);

        var text = new byte[Base64.GetMaxEncodedToUtf8Length(BlockLength)];
        foreach (var block in Chunk.Split(snapshot.ToPieces(), BlockLength))
        {
            Base64.EncodeToUtf8(block.Bytes.Span, text, out _, out var written);
            yield return text.AsMemory(..written);
        }

        yield return envelope.AsMemory(gap..);
    }
}
