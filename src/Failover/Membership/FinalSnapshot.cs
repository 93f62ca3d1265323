using Failover.Elections;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>The initial state of a voter set, with which each of its voters opens its log.</summary>
/// <param name="Voters">The voter set, which the state also contains.</param>
/// <param name="Position">The last entry in the state.</param>
/// <param name="State">The state, encoded as a snapshot.</param>
internal sealed record FinalSnapshot(VoterList Voters, LogPosition Position, ReadOnlyMemory<byte> State)
{
    /// <summary>Whether the state replaces a history that this member bootstrapped by mistake.</summary>
    public bool IsOtherHistory { get; init; }
}
