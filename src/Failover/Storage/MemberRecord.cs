using System.Text.Json.Serialization;
using Failover.Transport;

namespace Failover.Storage;

/// <summary>The owner of a data directory, and its persisted Raft state.</summary>
/// <param name="ClusterId">The cluster.</param>
/// <param name="Member">The member's name.</param>
/// <param name="RaftTerm">The highest Raft term that this member has reported to others.</param>
/// <param name="Vote">The hexadecimal id of the member that it voted for in that Raft term, or null.</param>
/// <param name="Members">The sorted names of all voters. With a different set, this member could form a separate majority.</param>
/// <param name="Epochs">The most recent storage epochs, one per write of the record, oldest first. Never empty.</param>
internal sealed record MemberRecord(
    string ClusterId,
    string Member,
    long RaftTerm,
    string? Vote,
    string[] Members,
    [property: JsonPropertyName("Marks")] StorageEpoch[] Epochs)
{
    /// <summary>
    /// Stored in <see cref="OutdatedBy"/> in place of a peer's name, so that the first voter set's log is rejected if <c>voters</c> is
    /// lost.
    /// </summary>
    public const string LaterVoterSet = "the list of members that was changed since";

    private const int MaxEpochs = 32;

    /// <summary>Exceeds the difference between the epochs that any two peers have recorded.</summary>
    private const long RejoinStep = 1_000;

    /// <summary>The peer that knows this member with data that this directory never had, or null.</summary>
    public string? OutdatedBy { get; init; }

    /// <summary>Whether this member bootstrapped alone, although the cluster of <see cref="OutdatedBy"/> lists it.</summary>
    [JsonIgnore]
    public bool IsSecondCluster => this is { Members: [_], OutdatedBy: not (null or LaterVoterSet) };

    /// <summary>The single-member history from which this cluster bootstrapped, or null.</summary>
    public BootstrapHistory? History { get; init; }

    /// <summary>Returns the record with the next storage epoch.</summary>
    public MemberRecord WithNewEpoch() =>
        this with { Epochs = [.. Epochs.TakeLast(MaxEpochs - 1), new StorageEpoch(Epochs[^1].Number + 1, Guid.NewGuid())] };

    /// <summary>
    /// Returns the record for a member that rejoins after a rollback. Its epochs continue beyond those that peers have recorded.
    /// </summary>
    public MemberRecord AfterRollback(StorageEpoch epoch) =>
        this with { Epochs = [new StorageEpoch(epoch.Number + RejoinStep, Guid.NewGuid())], OutdatedBy = null };

    /// <summary>Returns the record for a single member that becomes one of several voters. The names must be sorted.</summary>
    public MemberRecord WithFirstVoters(string member, string[] members, long lastIndex) => this with
    {
        Member = member,
        Members = members,
        History = members.Length > 1 && (lastIndex > 0 || RaftTerm > 0) ? new BootstrapHistory(Guid.NewGuid(), lastIndex) : null,
    };

    /// <summary>
    /// Returns the record for a new voter set. The epochs that peers have recorded remain valid. The names must be sorted.
    /// </summary>
    public MemberRecord WithNextVoters(string[] members, long raftTerm) =>
        (this with { Members = members, RaftTerm = raftTerm, Vote = null, History = null }).WithNewEpoch();

    /// <summary>Whether this directory ever had the storage epoch. Also true for epochs older than those retained.</summary>
    public bool HasHad(StorageEpoch epoch) => epoch.Number < Epochs[0].Number || Epochs.Contains(epoch);
}
