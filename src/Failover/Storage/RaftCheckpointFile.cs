using System.Buffers.Binary;

namespace Failover.Storage;

/// <summary>
/// The file in which DotNext 6.12 stores its commit index and last index. It has no checksum, and DotNext treats an empty file as an empty
/// log, which is why <see cref="LogProgress"/> is stored as well.
/// </summary>
internal static class RaftCheckpointFile
{
    private const int Length = 20;
    private const uint Version = 1;

    /// <summary>Returns the stored indexes, or null if the file is missing or malformed.</summary>
    public static (long CommitIndex, long LastIndex)? Read(string path)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        var content = DurableFile.Read(path);
        return content.Length == Length && BinaryPrimitives.ReadUInt32LittleEndian(content) == Version
            ? (BinaryPrimitives.ReadInt64LittleEndian(content.AsSpan(4)), BinaryPrimitives.ReadInt64LittleEndian(content.AsSpan(12)))
            : null;
    }

    public static void Write(string path, long commitIndex, long lastIndex)
    {
        Span<byte> content = stackalloc byte[Length];
        BinaryPrimitives.WriteUInt32LittleEndian(content, Version);
        BinaryPrimitives.WriteInt64LittleEndian(content[4..], commitIndex);
        BinaryPrimitives.WriteInt64LittleEndian(content[12..], lastIndex);
        DurableFile.Replace(path, content);
    }
}
