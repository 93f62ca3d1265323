using System.Text.Json.Serialization;
using Failover.Operations;
using Failover.Transport;

namespace Failover.Hosting.Offline;

/// <summary>What a data directory holds. What could not be read has its default.</summary>
internal sealed record DirectoryReport
{
    /// <summary>The full path.</summary>
    public required string Directory { get; init; }

    /// <summary>Whether a member may use it.</summary>
    public required DirectoryCondition Condition { get; init; }

    /// <summary>Whether a member uses it, or may.</summary>
    [JsonIgnore]
    public bool IsUsable => Condition is DirectoryCondition.Usable or DirectoryCondition.InUse or DirectoryCondition.Empty;

    /// <summary>Why not, for people; null where it may.</summary>
    public string? Problem { get; init; }

    /// <summary>The file or folder that is at fault, or null.</summary>
    public string? File { get; init; }

    /// <summary>The id of the process that has it open, or null.</summary>
    public string? UsedBy { get; init; }

    /// <summary>The cluster that it belongs to.</summary>
    public string? Cluster { get; init; }

    /// <summary>The member that it belongs to.</summary>
    public string? Member { get; init; }

    /// <summary>Its format (docs/design/storage.md): 1, or 2 where operators have changed who votes; 0 where nothing is stored.</summary>
    public int Format { get; init; }

    /// <summary>Which list of members that vote is the present one; 1 is that of the settings.</summary>
    public long List { get; init; }

    /// <summary>The voter set that the member starts with.</summary>
    public IReadOnlyList<string> Voters { get; init; } = [];

    /// <summary>The voters of a membership change that is in the log but not known to be committed; null if there is none.</summary>
    public IReadOnlyList<string>? ProposedVoters { get; init; }

    /// <summary>Whether the member is a majority by itself, and so never needs a recovery.</summary>
    [JsonIgnore]
    public bool IsOnlyVoter => Voters is [var only] && only == Member;

    /// <summary>The highest Raft term that the member knows.</summary>
    public long RaftTerm { get; init; }

    /// <summary>The index of the last entry of its log.</summary>
    public long LastIndex { get; init; }

    /// <summary>The Raft term of that entry; 0 where it is not known, as while a process uses the directory.</summary>
    public long LastRaftTerm { get; init; }

    /// <summary>When the last audit record was written, by the wall clock of whoever coordinated.</summary>
    public DateTimeOffset? LastRecordAt { get; init; }

    /// <summary>The elections after the last entry; null where the log could not be read, or is in use.</summary>
    public IReadOnlyList<ElectionStatus>? Elections { get; init; }

    /// <summary>Tells the history of this cluster from that of another of the same name, as there is after a recovery.</summary>
    public string? Origin { get; init; }

    /// <summary>The lowest term since the latest recovery; 0 if there was none.</summary>
    public long TermFloor { get; init; }

    /// <summary>Whether the member has found that a recovery replaced its history, and so no longer serves.</summary>
    public bool IsAbandoned { get; init; }

    /// <summary>The reason in the file <c>recover</c>: with it, the member goes on alone at its next start. Null without the file.</summary>
    public string? Recover { get; init; }

    /// <summary>Whether there is a file <c>rejoin</c>: with it, the member comes back without all that it promised.</summary>
    public bool IsRejoining { get; init; }

    /// <summary>Whether a change of the members that vote is under way.</summary>
    public bool IsChanging { get; init; }

    /// <summary>How much is stored, in bytes.</summary>
    public long Bytes { get; init; }

    /// <summary>The newest mark of the member (docs/design/storage.md). Each start makes one.</summary>
    [JsonIgnore]
    public Mark? Newest { get; init; }
}
