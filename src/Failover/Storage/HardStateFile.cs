using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace Failover.Storage;

/// <summary>Stores a <see cref="HardState"/> with an in-place write-through, so that a vote waits for only one flush.</summary>
/// <remarks>The record fits in one disk sector, as in <see cref="ProgressFile"/>. Not thread-safe: the owner serializes calls.</remarks>
internal sealed class HardStateFile(string path) : IDisposable
{
    private const int VoteLength = 28;
    private const int VoteOffset = sizeof(long) + 1;
    private const int ChecksumOffset = VoteOffset + VoteLength;
    private const int RecordLength = ChecksumOffset + sizeof(uint);
    private const long Format = 0x564F_5431;

    private readonly SafeFileHandle _handle =
        File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read, FileOptions.WriteThrough);

    public static void Create(string path, HardState hardState) => DurableFile.Replace(path, Encode(hardState));

    /// <summary>Reads the record, or returns null when it is damaged.</summary>
    public static HardState? Read(string path)
    {
        var content = DurableFile.Read(path);
        if (content.Length != RecordLength
            || BinaryPrimitives.ReadUInt32LittleEndian(content.AsSpan(ChecksumOffset))
                != Crc32C.Compute(Format, content.AsSpan(0, ChecksumOffset)))
        {
            return null;
        }

        var vote = content[sizeof(long)] == 1 ? Convert.ToHexString(content, VoteOffset, VoteLength) : null;
        return new HardState(BinaryPrimitives.ReadInt64LittleEndian(content), vote);
    }

    /// <summary>Writes the record through to the disk.</summary>
    public void Write(HardState hardState)
    {
        RandomAccess.Write(_handle, Encode(hardState), 0);
        DiskFlush.DriveCache(_handle, path);
    }

    public void Dispose() => _handle.Dispose();

    private static byte[] Encode(HardState hardState)
    {
        var record = new byte[RecordLength];
        BinaryPrimitives.WriteInt64LittleEndian(record, hardState.RaftTerm);
        if (hardState.Vote is { } vote)
        {
            record[sizeof(long)] = 1;
            Convert.FromHexString(vote).CopyTo(record, VoteOffset);
        }

        BinaryPrimitives.WriteUInt32LittleEndian(record.AsSpan(ChecksumOffset), Crc32C.Compute(Format, record.AsSpan(0, ChecksumOffset)));
        return record;
    }
}
