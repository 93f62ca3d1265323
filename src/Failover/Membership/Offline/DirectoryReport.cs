using System.Text.Json.Serialization;
using Failover.Operations;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>The contents of a data directory. Properties that could not be read have their default values.</summary>
internal sealed record DirectoryReport
{
    /// <summary>The full path.</summary>
    public required string Directory { get; init; }

    /// <summary>Whether a member may use it.</summary>
    public required DirectoryCondition Condition { get; init; }

    /// <summary>Whether a member is using it or could use it.</summary>
    [JsonIgnore]
    public bool IsUsable => Condition is DirectoryCondition.Usable or DirectoryCondition.InUse or DirectoryCondition.Empty;

    /// <summary>A user-facing reason why it is unusable, or null.</summary>
    public string? Problem { get; init; }

    /// <summary>The file or folder that is at fault, or null.</summary>
    public string? File { get; init; }

    /// <summary>The id of the process that has it open, or null.</summary>
    public string? UsedBy { get; init; }

    /// <summary>The cluster that it belongs to.</summary>
    public string? Cluster { get; init; }

    /// <summary>The member that it belongs to.</summary>
    public string? Member { get; init; }

    /// <summary>The data format (docs/design/storage.md); 0 if nothing is stored.</summary>
    public int Format { get; init; }

    /// <summary>Whether the log was read. Otherwise <see cref="Format"/> is a lower bound, because only the log shows format 3.</summary>
    public bool IsFormatExact { get; init; }

    /// <summary>The generation of the current voter set; 1 is the configured one.</summary>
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

    /// <summary>The Raft term of that entry; 0 if unknown, for example while a process is using the directory.</summary>
    public long LastRaftTerm { get; init; }

    /// <summary>When the last audit record was written, by the coordinator's wall clock.</summary>
    public DateTimeOffset? LastRecordAt { get; init; }

    /// <summary>The elections after the last entry; null if the log could not be read or is in use.</summary>
    public IReadOnlyList<ElectionStatus>? Elections { get; init; }

    /// <summary>Distinguishes this cluster's history from another with the same name, such as the one before a recovery.</summary>
    public string? Origin { get; init; }

    /// <summary>The lowest term since the latest recovery; 0 if there was none.</summary>
    public long TermFloor { get; init; }

    /// <summary>Whether the member has found that it was removed from the voter set, and so starts as a non-voting member.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>Whether the member has found that a recovery replaced its history, and so no longer serves.</summary>
    public bool IsAbandoned { get; init; }

    /// <summary>The reason in the <c>recover</c> file, which makes the member the only voter at its next start; otherwise null.</summary>
    public string? Recover { get; init; }

    /// <summary>Whether there is a <c>rejoin</c> file, which lets the member rejoin despite lost Raft state.</summary>
    public bool IsRejoining { get; init; }

    /// <summary>Whether a membership change is in progress.</summary>
    public bool IsChanging { get; init; }

    /// <summary>The size of the stored data, in bytes.</summary>
    public long Bytes { get; init; }

    /// <summary>The member's latest storage epoch (docs/design/storage.md). Each start creates one.</summary>
    [JsonIgnore]
    public StorageEpoch? Newest { get; init; }
}
