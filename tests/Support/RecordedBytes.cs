using System.Buffers;

namespace Failover.TestSupport;

/// <summary>Bytes that passed in one direction. Safe to use from any thread.</summary>
internal sealed class RecordedBytes
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public void Add(ReadOnlySpan<byte> bytes)
    {
        lock (_bytes)
        {
            _bytes.Write(bytes);
        }
    }

    public byte[] ToArray()
    {
        lock (_bytes)
        {
            return _bytes.WrittenSpan.ToArray();
        }
    }
}
