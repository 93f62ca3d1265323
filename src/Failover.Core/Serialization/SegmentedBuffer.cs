using System.Buffers;

namespace Failover.Serialization;

/// <summary>Collects data of unknown length. An array that grows by doubling would need up to three times the memory.</summary>
internal sealed class SegmentedBuffer
{
    private Segment? _first;
    private Segment? _last;

    public long Length { get; private set; }

    public ReadOnlySequence<byte> Content => _last is null ? ReadOnlySequence<byte>.Empty : new(_first!, 0, _last, _last.Memory.Length);

    /// <summary>Appends without copying, so the caller must not modify the bytes afterwards.</summary>
    public void Append(ReadOnlyMemory<byte> bytes)
    {
        _last = new Segment(bytes, Length, _last);
        _first ??= _last;
        Length += bytes.Length;
    }

    private sealed class Segment : ReadOnlySequenceSegment<byte>
    {
        public Segment(ReadOnlyMemory<byte> bytes, long offset, Segment? previous)
        {
            Memory = bytes;
            RunningIndex = offset;
            previous?.Next = this;
        }
    }
}
