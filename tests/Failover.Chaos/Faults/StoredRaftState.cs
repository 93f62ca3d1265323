using System.Buffers.Binary;

namespace Failover.Chaos.Faults;

/// <summary>
/// A member's persisted Raft state, read directly from its files without using the library. A member that starts with less could vote
/// twice or lose acknowledged entries.
/// </summary>
/// <param name="RaftTerm">The highest known Raft term.</param>
/// <param name="Vote">The vote in that term, in hexadecimal; empty if there is none.</param>
/// <param name="Acknowledged">The index of the last acknowledged entry.</param>
/// <param name="Stored">The index of the last entry in the log or in a snapshot.</param>
internal sealed record StoredRaftState(long RaftTerm, string Vote, long Acknowledged, long Stored)
{
    /// <summary>The byte after the Raft term if there is no vote. The bytes of the vote then have no meaning.</summary>
    private const byte NoVote = 0;

    private const int VoteOffset = sizeof(long) + 1;
    private const int VoteLength = 28;

    /// <summary>Reads a directory, which must not be in use.</summary>
    public static StoredRaftState Read(string directory)
    {
        // Not raft/state, which only the first two 0.1 releases used.
        var hardState = File.ReadAllBytes(Path.Combine(directory, "promise"));
        var checkpoint = File.ReadAllBytes(Path.Combine(directory, "raft", "checkpoint"));
        var progress = File.ReadAllBytes(Path.Combine(directory, "progress"));
        return new StoredRaftState(
            BinaryPrimitives.ReadInt64LittleEndian(hardState),
            hardState[sizeof(long)] == NoVote ? "" : Convert.ToHexString(hardState, VoteOffset, VoteLength),
            progress.Length < sizeof(long) ? 0 : BinaryPrimitives.ReadInt64LittleEndian(progress),
            Math.Max(SnapshotIndex(directory), checkpoint.Length < 20 ? 0 : BinaryPrimitives.ReadInt64LittleEndian(checkpoint.AsSpan(12))));
    }

    /// <summary>Describes the state that a later reading has lost, or returns null if it has lost none.</summary>
    public string? DescribeLoss(StoredRaftState later)
    {
        if (later.RaftTerm < RaftTerm)
        {
            return $"Raft term {RaftTerm} is forgotten; it is {later.RaftTerm} now.";
        }

        if (later.RaftTerm == RaftTerm && later.Vote != Vote)
        {
            return $"The vote of Raft term {RaftTerm} is forgotten.";
        }

        return later.Stored < Acknowledged
            ? $"Entries up to {Acknowledged} were acknowledged, and the log ends at {later.Stored}."
            : null;
    }

    /// <summary>A snapshot is named after the index of its last entry.</summary>
    private static long SnapshotIndex(string directory)
    {
        var snapshots = Path.Combine(directory, "snapshots");
        return !Directory.Exists(snapshots)
            ? 0
            : Directory.EnumerateFiles(snapshots)
                .Select(file => long.TryParse(Path.GetFileNameWithoutExtension(file), out var index) ? index : 0)
                .DefaultIfEmpty()
                .Max();
    }
}
