using System.Buffers;
using System.Text.Json.Serialization;
using Failover.Elections;

namespace Failover.Serialization;

/// <summary>The bytes of a snapshot, which have either been received or are encoded on demand.</summary>
[JsonConverter(typeof(EncodedStateConverter))]
internal sealed class EncodedState
{
    public static readonly EncodedState Empty = new(ReadOnlySequence<byte>.Empty);

    private readonly ClusterState? _state;
    private readonly ReadOnlySequence<byte> _received;

    public EncodedState(ClusterState state) => _state = state;

    public EncodedState(ReadOnlySequence<byte> received) => _received = received;

    /// <inheritdoc cref="StateCodec.Encode" />
    public IEnumerable<ReadOnlyMemory<byte>> ToPieces() => _state is null ? [.. _received] : StateCodec.Encode(_state);

    public ReadOnlySequence<byte> ToSequence()
    {
        if (_state is null)
        {
            return _received;
        }

        var buffer = new SegmentedBuffer();
        foreach (var piece in StateCodec.Encode(_state))
        {
            buffer.Append(piece.ToArray());
        }

        return buffer.Content;
    }

    public byte[] ToArray() => ToSequence().ToArray();
}
