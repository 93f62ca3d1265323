using System.Buffers.Binary;
using System.Numerics;

namespace Failover.Storage;

/// <summary>CRC-32C (Castagnoli), the checksum of all our own files and entries except snapshots.</summary>
internal static class Crc32C
{
    /// <summary>Computes the checksum of some bytes together with a number, such as an entry and its Raft term.</summary>
    public static uint Compute(long context, ReadOnlySpan<byte> content)
    {
        var crc = BitOperations.Crc32C(uint.MaxValue, (ulong)context);
        for (; content.Length >= sizeof(ulong); content = content[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(content));
        }

        foreach (var value in content)
        {
            crc = BitOperations.Crc32C(crc, value);
        }

        return ~crc;
    }
}
