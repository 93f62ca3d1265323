using System.Net;
using Failover.Sessions;

namespace Failover.Configuration;

/// <summary>The cluster settings that the log needs, already validated by the options.</summary>
internal sealed record ConsensusSettings
{
    public const long DefaultBytesPerSnapshot = 8 << 20;

    public required string ClusterId { get; init; }

    /// <summary>The name of this member: a key of <see cref="Members"/>.</summary>
    public required string Self { get; init; }

    /// <summary>The cluster addresses of all voters, by name.</summary>
    public required IReadOnlyDictionary<string, EndPoint> Members { get; init; }

    public required string DataDirectory { get; init; }

    /// <summary>The data directory that this application used before it had a member name, if known.</summary>
    public string? PreviousDirectory { get; init; }

    /// <summary>The default name of a member that has no configured name.</summary>
    public string? StandaloneMember { get; init; }

    public required Timing Timing { get; init; }

    /// <summary>
    /// How long a coordinator's driver may be blocked before the coordinator resigns. Options validation ensures that a lease covers this
    /// time plus two upper election timeouts (docs/design/raft.md).
    /// </summary>
    public TimeSpan HungDriverTimeout => 2 * Timing.UpperElectionTimeout;

    /// <summary>
    /// How long a member may take to store and restore a received snapshot, and how long shutdown waits for the log to close. Defaults to
    /// 30 seconds.
    /// </summary>
    public TimeSpan SnapshotTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The number of applied entries between snapshots.</summary>
    public int EntriesPerSnapshot { get; init; } = 2_000;

    /// <summary>The size of applied entries that causes an earlier snapshot, because an entry may change many elections.</summary>
    public long BytesPerSnapshot { get; init; } = DefaultBytesPerSnapshot;
}
