using System.Net;
using Failover.Sessions;

namespace Failover.Configuration;

/// <summary>The validated options, with defaults applied and addresses parsed. They do not change at run time.</summary>
internal sealed record ClusterSettings
{
    /// <summary>The name of this member when no members are configured.</summary>
    public const string StandaloneMember = "local";

    private static readonly TimeSpan MinProbeTimeout = TimeSpan.FromMilliseconds(200);

    public required string ClusterId { get; init; }

    /// <summary>The name of this member.</summary>
    public required string Self { get; init; }

    /// <summary>Whether this member starts as a non-voting member.</summary>
    public bool IsJoined => !InitialVoters.HasVote;

    /// <summary>Whether this member has a data directory, so that it is or can become a voter.</summary>
    public bool CanVote => DataDirectory.Length > 0;

    /// <summary>
    /// The voters before the data directory is opened; <see cref="CurrentVoters"/> has the latest. Without configured members the only
    /// port is 0, so the operating system chooses it.
    /// </summary>
    public required VoterConfiguration InitialVoters { get; init; }

    /// <summary>The address under which a member that joins expects to be reached as a voter; null if its settings have none.</summary>
    public EndPoint? ClusterAddress { get; init; }

    /// <summary>The listen address if it differs from this member's address, or null.</summary>
    public EndPoint? ListenEndPoint { get; init; }

    /// <summary>The full path of the data directory, which need not exist. Empty if this member cannot become a voter.</summary>
    public required string DataDirectory { get; init; }

    /// <summary>Whether neither members nor a data directory are configured, as in tests and first trials.</summary>
    public bool IsWithoutSettings { get; init; }

    /// <summary>
    /// The default data directory that this application used before it had a member name. Null if the directory is configured or is that
    /// one.
    /// </summary>
    public string? PreviousDirectory { get; init; }

    /// <summary>The elections that this host registered, including one for each partition.</summary>
    public required IReadOnlyDictionary<string, ElectionOptions> Elections { get; init; }

    /// <summary>The partition sets that this host registered, by name.</summary>
    public IReadOnlyDictionary<string, PartitionSet> PartitionSets { get; init; } = new Dictionary<string, PartitionSet>();

    public required IReadOnlyDictionary<string, string> Labels { get; init; }

    /// <summary>The name of the host's application, for messages.</summary>
    public string Application { get; init; } = "";

    public string? AdvertisedAddress { get; init; }

    public bool IsWitness { get; init; }

    /// <summary>Whether this process may JIT-compile the failover code in advance.</summary>
    public bool WarmUp { get; init; }

    public required Timing Timing { get; init; }

    /// <summary>
    /// The timeout for probing another member, which takes two round trips, or three with TLS. Only the evidence for operators waits for an
    /// unanswered probe.
    /// </summary>
    public TimeSpan ProbeTimeout => Timing.Lease / 3 > MinProbeTimeout ? Timing.Lease / 3 : MinProbeTimeout;

    public CrashDetection CrashDetection { get; init; }

    public NonVoterCommands NonVoterCommands { get; init; }

    /// <summary>The TLS settings for connections between members, or null without TLS.</summary>
    public TlsOptions? Tls { get; init; }

    public required TimeSpan ConfirmTimeout { get; init; }

    public required TimeSpan OperationTimeout { get; init; }

    public required TimeSpan PolicyTimeout { get; init; }

    public required TimeSpan ShutdownHandOverTimeout { get; init; }

    /// <summary>
    /// How long to wait for a previous process of this member to stop, because an upgrade may start the new one first. Default: zero.
    /// </summary>
    public TimeSpan PreviousProcessTimeout { get; init; }

    public required TimeSpan UnhealthyGracePeriod { get; init; }

    public required TimeSpan HealthCheckInterval { get; init; }

    public required TimeSpan QuarantineAfterResignation { get; init; }

    public required TimeSpan QuarantineAfterServiceFailure { get; init; }

    /// <summary>Warnings about valid but doubtful settings, for the log.</summary>
    public required IReadOnlyList<string> Advice { get; init; }

    /// <summary>The settings of the Raft group of a voter set.</summary>
    public ConsensusSettings ToConsensusSettings(VoterConfiguration voters) => new()
    {
        ClusterId = ClusterId,
        Self = Self,
        Members = voters.Members,
        DataDirectory = DataDirectory,
        PreviousDirectory = PreviousDirectory,
        StandaloneMember = StandaloneMember,
        Timing = Timing,
    };
}
