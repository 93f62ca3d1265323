using Failover.Elections;

namespace Failover.Membership;

/// <summary>The encoded initial state of a voter set and its last entry, with which each of the voters opens its log.</summary>
internal sealed record FinalSnapshot(VoterList Voters, long Index, long RaftTerm, ReadOnlyMemory<byte> State)
{
    /// <summary>Whether the state replaces a history that this member bootstrapped by mistake.</summary>
    public bool IsOtherHistory { get; init; }
}
