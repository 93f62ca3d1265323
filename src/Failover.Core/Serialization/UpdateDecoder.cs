using System.Buffers;
using System.Buffers.Text;
using System.Text.Json;
using Failover.Following;

namespace Failover.Serialization;

/// <summary>
/// Decodes one <see cref="StateUpdate"/> from its chunks. A snapshot that begins in the first chunk is converted from Base64 as it
/// arrives, so that only one copy of it is held. Throws <see cref="InvalidDataException"/> for invalid input.
/// </summary>
internal sealed class UpdateDecoder
{
    private readonly ArrayBufferWriter<byte> _envelope = new();
    private readonly SegmentedBuffer _snapshot = new();

    /// <summary>Between chunks, holds the characters of an incomplete Base64 group.</summary>
    private readonly ArrayBufferWriter<byte> _text = new();
    private bool _isInSnapshot;

    /// <summary>The number of bytes that are held.</summary>
    public long Length => _envelope.WrittenCount + _snapshot.Length;

    public void Add(Chunk chunk)
    {
        var rest = chunk.Bytes.Span;
        if (Length == 0 && !chunk.IsLast && FindSnapshot(rest) is { } start)
        {
            _envelope.Write(rest[..start]);
            rest = rest[start..];
            _isInSnapshot = true;
        }

        if (_isInSnapshot)
        {
            var quote = rest.IndexOf((byte)'"');
            _isInSnapshot = quote < 0;
            var end = _isInSnapshot ? rest.Length : quote;
            AddBase64(rest[..end]);
            rest = rest[end..];
        }

        _envelope.Write(rest);
    }

    public StateUpdate Complete()
    {
        var update = CoreCodec.DecodeUpdate(_envelope.WrittenSpan);
        return _snapshot.Length == 0 ? update : update with { Snapshot = new EncodedState(_snapshot.Content) };
    }

    private static int? FindSnapshot(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSearch.FindContent(json, "snapshot"u8);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new InvalidDataException($"The response is not a {nameof(StateUpdate)}: {error.Message}", error);
        }
    }

    private void AddBase64(ReadOnlySpan<byte> characters)
    {
        _text.Write(characters);
        var usable = _isInSnapshot ? _text.WrittenCount / 4 * 4 : _text.WrittenCount;
        var bytes = new byte[Base64.GetMaxDecodedFromUtf8Length(usable)];
        if (Base64.DecodeFromUtf8(_text.WrittenSpan[..usable], bytes, out _, out var written) != OperationStatus.Done)
        {
            throw new InvalidDataException("The snapshot in the response is not valid Base64.");
        }

        _snapshot.Append(bytes.AsMemory(..written));
        var incomplete = _text.WrittenSpan[usable..].ToArray();
        _text.ResetWrittenCount();
        _text.Write(incomplete);
    }
}
