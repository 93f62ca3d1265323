using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>A machine: a clock, a disk, an address, and at most one process of a member.</summary>
/// <param name="hostId">Its place in the network.</param>
/// <param name="member">The name of the member that runs here.</param>
/// <param name="clock">Its clock, which goes on while processes come and go.</param>
/// <param name="raft">What is on its disk; null for a member without a vote, and for an address that the cluster does not know.</param>
internal sealed class Host(int hostId, string member, HostClock clock, RaftNode? raft)
{
    public int Id => hostId;

    /// <summary>Changes only from process to process, and only of a member without a vote.</summary>
    public string Member { get; set; } = member;

    /// <summary>Whether a member without a vote runs here.</summary>
    public bool IsJoined { get; init; }

    public HostClock Clock => clock;

    /// <summary>The log that was opened last.</summary>
    public RaftNode? Raft { get; set; } = raft;

    /// <summary>The voter set on the disk; null until this member has voted in another set than the configured one.</summary>
    public VoterList? StoredVoters { get; set; }

    /// <summary>The logs on the disk, by generation. Earlier ones stay, as they do in the product if it crashes before deleting them.</summary>
    public Dictionary<long, RaftNode> Logs { get; } = raft is null ? [] : new() { [VoterList.First] = raft };

    /// <summary>Whether a member without a vote keeps data here, and so can get one.</summary>
    public bool CanVote { get; init; }

    public MemberProcess? Process { get; set; }

    /// <summary>Whether the machine has power; without, nothing answers at its address.</summary>
    public bool IsOn { get; set; } = true;

    /// <summary>Whether nobody may start a process here: the machine is lost, or an operator keeps it stopped.</summary>
    public bool IsLost { get; set; }

    /// <summary>When something in between last closed the idle connections to the process here, in microseconds.</summary>
    public long ConnectionsBrokenAt { get; set; } = long.MinValue / 2;

    /// <summary>How the application on this machine behaves.</summary>
    public AppBehaviour Behaviour { get; set; }

    /// <summary>Why the application reports itself unfit, or null.</summary>
    public string? Unfit { get; set; }

    /// <summary>By how much this machine's wall clock is wrong, as somebody has set it.</summary>
    public TimeSpan WallClockError { get; set; }

    /// <summary>The lease duration with which the next process here starts.</summary>
    public TimeSpan Lease { get; set; }

    /// <summary>The policy that the settings here have for every election; null for those with which the elections began.</summary>
    public PromotionPolicy? Policy { get; set; }

    /// <summary>How long entries wait here before they are applied, in microseconds.</summary>
    public long ApplyLag { get; set; }
}
