using Failover.Sessions;

namespace Failover.Raft;

/// <summary>
/// The election timeouts, scaled by the backoff factor and the local flush time: a vote waits for a flush on both the candidate and the
/// voter. If the leader may be slower, they are at least as long as the default ones.
/// </summary>
internal readonly struct ElectionTimeouts(Timing timing, int backoffFactor, TimeSpan flushTime, bool mayHaveSlowerLeader)
{
    /// <summary>How long a peer may be unresponsive, excluding the round trip.</summary>
    public TimeSpan Response => Scale(timing.UpperElectionTimeout) + (2 * flushTime);

    /// <summary>Whether an election, which takes several flushes, could outlast a lease.</summary>
    public bool AreElectionsSlow => backoffFactor > 1 || flushTime > timing.Lease / 20;

    /// <summary>The timeout of a vote, excluding the round trip.</summary>
    /// <remarks>
    /// The short timeout avoids waiting for a hung leader. Once the leader is known to be gone, giving up on a slow voter only loses time:
    /// it still grants its vote, and then postpones its own campaign.
    /// </remarks>
    public TimeSpan Vote(bool isLeaderGone) => isLeaderGone ? Response : Scale(timing.RequestTimeout) + (2 * flushTime);

    /// <summary>Whether votes are denied, given the time since the leader's last message or, on the leader, a majority's.</summary>
    public bool IsLeaderLive(TimeSpan silence) => silence < Scale(timing.LowerElectionTimeout);

    /// <summary>Whether the leader must resign, given the time since a majority last responded (check-quorum).</summary>
    public bool IsQuorumLost(TimeSpan silence) => silence >= Scale(2 * timing.UpperElectionTimeout);

    public TimeSpan Scale(TimeSpan wait)
    {
        var minFactor = mayHaveSlowerLeader ? Timing.Default.LowerElectionTimeout / timing.LowerElectionTimeout : 1;
        return wait == TimeSpan.Zero ? wait : (wait * Math.Max(backoffFactor, minFactor)) + (2 * flushTime);
    }
}
