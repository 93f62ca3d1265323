using System.Buffers;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>
/// Reassembles a long Raft request from its pieces. A snapshot's header contains its length, so its buffer is allocated only once.
/// </summary>
internal sealed class RequestAssembler
{
    /// <summary>The maximum length of a request in bytes, sized for a snapshot.</summary>
    public const int MaxBytes = 512 * 1024 * 1024;

    private ArrayBufferWriter<byte>? _content;
    private long _number;

    /// <summary>Copies a piece. A piece of another request discards the incomplete one.</summary>
    /// <exception cref="InvalidDataException">The request is too long.</exception>
    public void Add(long number, ReadOnlySpan<byte> piece)
    {
        if (number != _number)
        {
            // The abandoned buffer must be collectable before the next one is allocated.
            (_number, _content) = (number, null);
        }

        _content ??= CreateBuffer(piece);
        if (_content.WrittenCount + piece.Length > MaxBytes)
        {
            throw TooLong();
        }

        _content.Write(piece);
    }

    /// <summary>Returns the whole request, given its last or only piece.</summary>
    /// <exception cref="InvalidDataException">The request is too long.</exception>
    public ReadOnlyMemory<byte> Complete(long number, ReadOnlyMemory<byte> last)
    {
        if (number != _number || _content is not { } content)
        {
            return last;
        }

        Add(number, last.Span);
        _content = null;
        return content.WrittenMemory;
    }

    /// <summary>The length is unverified, so it only sets the capacity. The checksum is verified when the snapshot is complete.</summary>
    private static ArrayBufferWriter<byte> CreateBuffer(ReadOnlySpan<byte> first)
    {
        const int offset = RaftRequest.InstallHeaderLength;
        if (!RaftRequest.IsInstall(first) || SnapshotFormat.ReadLength(first[offset..]) is not { } length)
        {
            return new ArrayBufferWriter<byte>();
        }

        if (length > MaxBytes - offset)
        {
            throw TooLong();
        }

        return new ArrayBufferWriter<byte>(offset + (int)length);
    }

    private static InvalidDataException TooLong() => new($"a Raft message is longer than {MaxBytes} bytes");
}
