using DotNext.Net.Cluster.Consensus.Raft;

namespace Failover.Raft;

/// <summary>The settings of DotNext's timer, which does not decide when this member campaigns: see <see cref="RaftNode"/>.</summary>
internal sealed class NodeConfiguration(int voters) : IClusterMemberConfiguration
{
    /// <summary>
    /// In milliseconds. A campaign waits for it after a message, and a candidate must have counted its votes within it. A single voter
    /// holds no elections, so there it only sets the interval of idle rounds.
    /// </summary>
    private readonly int _timeoutMs = voters > 1 ? 10 : (int)IdleRounds.Interval.TotalMilliseconds;

    public ElectionTimeout ElectionTimeout => new() { LowerValue = _timeoutMs, UpperValue = _timeoutMs };

    /// <summary>The part of the timeout after which DotNext starts a round; it must be below 1. See <see cref="IdleRounds"/>.</summary>
    public double HeartbeatThreshold => 0.9;

    public bool Standby => false;

    public bool IsLeaderLeaseEnabled => false;
}
