using System.Buffers.Binary;

namespace Failover.Storage;

/// <summary>
/// The file, without a checksum, in which DotNext 6.12 stored the Raft term and vote for earlier releases of Failover. It is kept up to
/// date to allow a downgrade; the authoritative copy is in a separate file.
/// </summary>
internal static class RaftStateFile
{
    /// <summary>The size of DotNext's member id in bytes.</summary>
    private const int MemberIdLength = 28;

    private const int Length = 1 + MemberIdLength + sizeof(long);

    /// <summary>Returns the Raft term and the vote, or null when the file is missing or short.</summary>
    public static HardState? Read(string path)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        Span<byte> content = stackalloc byte[Length + 1];
        using var handle = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        if (RandomAccess.Read(handle, content, 0) != Length || content[0] > 1)
        {
            return null;
        }

        var vote = content[0] == 1 ? Convert.ToHexString(content.Slice(1, MemberIdLength)) : null;
        return new HardState(BinaryPrimitives.ReadInt64LittleEndian(content[(1 + MemberIdLength)..]), vote);
    }

    /// <summary>Writes the file without flushing it.</summary>
    /// <exception cref="IOException">On Windows, DotNext's log is open and holds the file exclusively.</exception>
    public static void Write(string path, HardState hardState)
    {
        Span<byte> content = stackalloc byte[Length];
        content.Clear();
        if (hardState.Vote is { } vote)
        {
            content[0] = 1;
            Convert.FromHexString(vote).CopyTo(content[1..]);
        }

        BinaryPrimitives.WriteInt64LittleEndian(content[(1 + MemberIdLength)..], hardState.RaftTerm);
        using var handle = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(handle, content, 0);
        RandomAccess.SetLength(handle, Length);
    }
}
