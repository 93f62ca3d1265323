using Failover.Elections;
using Failover.Following;
using Failover.Serialization;

namespace Failover.Membership;

/// <summary>The state that a voter fetches from a peer after it has missed a membership change.</summary>
/// <param name="Snapshot">The state with which to continue, if the histories are compatible.</param>
/// <param name="History">The history that the state belongs to.</param>
/// <param name="Missing">
/// The peer's record of this member, if it lists a voter of that name without a session, and this member's own voter set has never changed.
/// Always null for a non-voting peer, which can outlive its cluster.
/// </param>
internal sealed record PeerState(FinalSnapshot Snapshot, ClusterHistory? History, Voter? Missing)
{
    /// <summary>Returns null unless the response contains a state in which the voter set has changed.</summary>
    public static PeerState? Read(StateUpdate response, ClusterState own, string self) =>
        response.Snapshot?.ToSequence() is { } snapshot && StateCodec.Decode(snapshot) is { Voters: { } voters } state
            ? new PeerState(
                new FinalSnapshot(voters, response.Index, response.RaftTerm, snapshot),
                ClusterHistory.Of(state.Origin),
                own.Voters is null && !response.IsNonVoter && state.SessionOf(self) is null
                    ? voters.Voters.FirstOrDefault(voter => voter.Name == self)
                    : null)
            : null;
}
