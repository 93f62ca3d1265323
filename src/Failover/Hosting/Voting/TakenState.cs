using Failover.Consensus;
using Failover.Elections;

namespace Failover.Hosting.Voting;

/// <summary>The state with which a list of members begins: whoever is on the list opens its log with it.</summary>
/// <param name="Voters">The list, which is in the state, too.</param>
/// <param name="Position">The last entry in the state.</param>
/// <param name="State">The state, as a snapshot has it.</param>
internal sealed record TakenState(VoterList Voters, LogPosition Position, ReadOnlyMemory<byte> State)
{
    /// <summary>Whether the state replaces a history that this member bootstrapped by mistake.</summary>
    public bool IsOtherHistory { get; init; }
}
