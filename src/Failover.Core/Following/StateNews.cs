using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Failover.Following;

/// <summary>What a member that votes tells one without a vote: the way from the state that it has to the present one.</summary>
internal sealed record StateNews
{
    /// <summary>The <see cref="Elections.ClusterState.Origin"/> of the present state.</summary>
    public string? Origin { get; init; }

    /// <summary>The index of the last entry that the answering member has applied.</summary>
    public long Index { get; init; }

    /// <summary>The Raft term in which that entry was appended; 0 from a member that does not say.</summary>
    public long RaftTerm { get; init; }

    /// <summary>The whole state, which replaces that of the other; null where <see cref="Entries"/> are enough.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReadOnlyMemory<byte>? Snapshot { get; init; }

    /// <summary>The entries that the other lacks, in order, without gaps.</summary>
    public ImmutableArray<CommittedEntry> Entries
    {
        get;
        init => field = value.IsDefault ? [] : value;
    } = [];

    /// <summary>The member that coordinates, as far as the answering one knows; or null.</summary>
    public string? Coordinator { get; init; }

    /// <summary>Why nothing can be decided, for people; or null.</summary>
    public string? Outage { get; init; }

    /// <summary>
    /// Whether the answering member has no vote itself. It may be the last that knows something, but it is not to be followed: two such members
    /// could follow each other.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsJoined { get; init; }

    /// <summary>The members that vote, with the addresses at which they are dialled.</summary>
    public IReadOnlyDictionary<string, string> Voters
    {
        get;
        init => field = value ?? ReadOnlyDictionary<string, string>.Empty;
    } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>The hosts of the members that were voters earlier, by name. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? FormerVoters { get; init; }

    /// <summary>Whether the other has the state already.</summary>
    [JsonIgnore]
    public bool IsEmpty => Snapshot is null && Entries.IsEmpty;
}
