using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>
/// A machine: a clock, a disk, an address, and at most one member process. It has no Raft log if the member is non-voting, or if the
/// cluster does not know its address.
/// </summary>
internal sealed class Host(int hostId, string member, HostClock clock, RaftNode? raft)
{
    public int Id => hostId;

    /// <summary>Changes only between the processes of a non-voting member.</summary>
    public string Member { get; set; } = member;

    /// <summary>Whether the member is configured with <c>Join</c>.</summary>
    public bool StartsAsNonVoter { get; init; }

    public HostClock Clock => clock;

    /// <summary>The log that was opened last.</summary>
    public RaftNode? Raft { get; set; } = raft;

    /// <summary>The voter set on the disk; null until this member has voted in another set than the configured one.</summary>
    public VoterList? StoredVoters { get; set; }

    /// <summary>
    /// The logs on the disk, by generation. Earlier ones stay, as they do in the product if it crashes before deleting them.
    /// </summary>
    public Dictionary<long, RaftNode> Logs { get; } = raft is null ? [] : new() { [VoterList.First] = raft };

    /// <summary>Whether the member has a data directory, and so can become a voter.</summary>
    public bool CanVote { get; init; }

    public MemberProcess? Process { get; set; }

    /// <summary>Whether the machine has power. Without it, nothing responds at its address.</summary>
    public bool IsOn { get; set; } = true;

    /// <summary>Whether no process may start, because the machine is lost or an operator keeps it stopped.</summary>
    public bool IsLost { get; set; }

    /// <summary>When a middlebox last closed the idle connections to this host, in microseconds.</summary>
    public long ConnectionsBrokenAt { get; set; } = long.MinValue / 2;

    /// <summary>How the application on this machine behaves.</summary>
    public AppBehaviour Behaviour { get; set; }

    /// <summary>Why the application reports itself unhealthy, or null.</summary>
    public string? Unfit { get; set; }

    /// <summary>The error of this machine's wall clock.</summary>
    public TimeSpan WallClockError { get; set; }

    /// <summary>The lease duration of the next process on this host.</summary>
    public TimeSpan Lease { get; set; }

    /// <summary>The policy that this host configures for every election; null for the initial policies.</summary>
    public PromotionPolicy? Policy { get; set; }

    /// <summary>The delay before committed entries are applied, in microseconds.</summary>
    public long ApplyLag { get; set; }
}
