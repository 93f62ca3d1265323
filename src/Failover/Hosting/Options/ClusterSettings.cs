using System.Net;
using Failover.Sessions;

namespace Failover.Hosting;

/// <summary>The validated options, as the driver uses them. Immutable.</summary>
internal sealed record ClusterSettings
{
    /// <summary>The name of this member when no members are configured.</summary>
    public const string LoneMember = "local";

    private static readonly TimeSpan ShortestProbeTimeout = TimeSpan.FromMilliseconds(200);

    public required string ClusterId { get; init; }

    /// <summary>The name of this member: a key of <see cref="Members"/>, unless it joins.</summary>
    public required string Self { get; init; }

    /// <summary>Where members that vote are, if this one has no vote and joins them; else empty.</summary>
    public IReadOnlyList<EndPoint> Join { get; init; } = [];

    /// <summary>Whether this member starts without a vote.</summary>
    public bool IsJoined => Join.Count > 0;

    /// <summary>Whether this member keeps data, so that it votes, or can get a vote.</summary>
    public bool CanVote => DataDirectory.Length > 0;

    /// <summary>
    /// All members that vote, by name: <see cref="IPEndPoint"/> or <see cref="DnsEndPoint"/>. In a cluster of one without configured
    /// members the port is 0: the operating system chooses. A member without a vote has here those that it has heard of so far. They change
    /// while the process runs.
    /// </summary>
    public required IReadOnlyDictionary<string, EndPoint> Members { get; init; }

    /// <summary>The address under which a member that joins expects to be reached as a voter; null if its settings have none.</summary>
    public EndPoint? ClusterAddress { get; init; }

    /// <summary>Where to listen, when that is not this member's address; or null.</summary>
    public EndPoint? ListenEndPoint { get; init; }

    /// <summary>The full path of the data directory; it need not exist. Empty for a member that keeps nothing, and can have no vote.</summary>
    public required string DataDirectory { get; init; }

    /// <summary>Whether neither members nor a data directory are configured, as in tests and at the first try.</summary>
    public bool IsWithoutSettings { get; init; }

    /// <summary>
    /// The default data directory of the same application while it has no member name; null where the directory is configured, or is that
    /// one.
    /// </summary>
    public string? EarlierDirectory { get; init; }

    /// <summary>The elections that this host registered.</summary>
    public required IReadOnlyDictionary<string, ElectionOptions> Elections { get; init; }

    public required IReadOnlyDictionary<string, string> Labels { get; init; }

    /// <summary>The name of the host's application, for messages.</summary>
    public string Application { get; init; } = "";

    public string? AdvertisedAddress { get; init; }

    public bool IsWitness { get; init; }

    /// <summary>Whether this process may compile the code of a failover before there is one.</summary>
    public bool WarmUp { get; init; }

    public required Timing Timing { get; init; }

    /// <summary>
    /// How long a probe of another member may take: two round trips, three where connections are encrypted. Only the evidence for operators
    /// waits for one that is not answered.
    /// </summary>
    public TimeSpan ProbeTimeout => Timing.Lease / 3 > ShortestProbeTimeout ? Timing.Lease / 3 : ShortestProbeTimeout;

    public CrashDetection CrashDetection { get; init; }

    public NonVoterCommands NonVoterCommands { get; init; }

    /// <summary>How connections between members are protected; null where they are not.</summary>
    public TlsOptions? Tls { get; init; }

    public required TimeSpan ConfirmTimeout { get; init; }

    public required TimeSpan OperationTimeout { get; init; }

    public required TimeSpan PolicyTimeout { get; init; }

    public required TimeSpan ShutdownHandOverTimeout { get; init; }

    /// <summary>
    /// How long an earlier process of this member may take to stop: an update may start the new one first. Default: not at all.
    /// </summary>
    public TimeSpan EarlierProcessTimeout { get; init; }

    public required TimeSpan UnhealthyGracePeriod { get; init; }

    public required TimeSpan HealthCheckInterval { get; init; }

    public required TimeSpan QuarantineAfterResignation { get; init; }

    public required TimeSpan QuarantineAfterServiceFailure { get; init; }

    /// <summary>Remarks on the configuration for the log: valid, but somebody should read them.</summary>
    public required IReadOnlyList<string> Advice { get; init; }
}
