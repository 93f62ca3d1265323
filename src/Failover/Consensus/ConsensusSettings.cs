using System.Net;
using Failover.Sessions;

namespace Failover.Consensus;

/// <summary>What the log needs to know of the cluster; validated by the options before it gets here.</summary>
internal sealed record ConsensusSettings
{
    public required string ClusterId { get; init; }

    /// <summary>The name of this member: a key of <see cref="Members"/>.</summary>
    public required string Self { get; init; }

    /// <summary>All members that vote, by name, with their cluster addresses.</summary>
    public required IReadOnlyDictionary<string, EndPoint> Members { get; init; }

    public required string DataDirectory { get; init; }

    /// <summary>
    /// Where this application kept its log before it had a member name, if that is known; see <see cref="Consensus.EarlierDirectory"/>.
    /// </summary>
    public string? EarlierDirectory { get; init; }

    /// <summary>The name of a member for which none is configured.</summary>
    public string? LoneMember { get; init; }

    public required Timing Timing { get; init; }

    /// <summary>
    /// For how long the driver of a coordinator may be busy with one thing before another member is to coordinate: the options see to it
    /// that a lease has room for that, and for two longer election timeouts after it (docs/design/raft.md).
    /// </summary>
    public TimeSpan HungDriverTimeout => 2 * Timing.UpperElectionTimeout;

    /// <summary>
    /// How long a member may take to store and restore a snapshot that it was sent, and how long a stop waits for the log
    /// to close. Default 30 seconds.
    /// </summary>
    public TimeSpan SnapshotTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How many applied entries go by between two snapshots.</summary>
    public int EntriesPerSnapshot { get; init; } = 2_000;
}
