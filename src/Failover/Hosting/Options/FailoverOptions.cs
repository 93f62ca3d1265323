using Failover.Sessions;

namespace Failover;

/// <summary>
/// How this process takes part in its cluster. Bound from a configuration section (by convention <c>Failover</c>) and validated when
/// the host starts: all errors are reported at once, each with its key.
/// </summary>
/// <remarks>
/// Every member of a cluster must be given the same <see cref="ClusterId"/> and <see cref="Members"/>.
/// Names that differ by letter case only are the same. Times are written <c>hh:mm:ss.fff</c> in configuration. Read once, at start; later
/// changes have no effect.
/// </remarks>
/// <example>
/// <code language="json">
/// "Failover": {
///   "Member": "n1",
///   "Members": { "n1": "127.0.0.1:7001", "n2": "127.0.0.1:7002", "n3": "127.0.0.1:7003" },
///   "Elections": { "orders": { "Priority": 10 } }
/// }
/// </code>
/// </example>
public sealed class FailoverOptions
{
    /// <summary>
    /// Which cluster this is; members of different clusters refuse each other. A name: 1 to 100 letters, digits, <c>-</c>,
    /// <c>_</c> or <c>.</c>. Default: <c>failover</c>.
    /// </summary>
    public string ClusterId { get; set; } = "failover";

    /// <summary>
    /// The name of this process's member: one of <see cref="Members"/>. A name: 1 to 100 letters, digits, <c>-</c>, <c>_</c> or
    /// <c>.</c>. Required when members are configured, and else left out; a member that joins may have any name of its own.
    /// A member that is not in <see cref="Members"/> joins them if it has a <see cref="ListenAddress"/> and a <see cref="DataDirectory"/>.
    /// </summary>
    public string? Member { get; set; }

    /// <summary>
    /// All members that vote, this one included: name to cluster address (<c>host:port</c>). The addresses are dialled as they are
    /// written here. In configuration a list of <c>name=host:port</c> is understood too. An odd number is best. Default: none,
    /// which means a cluster of one, on a loopback port that the operating system chooses.
    /// </summary>
    public IDictionary<string, string> Members { get; } = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Makes this a member without a vote: the addresses (<c>host:port</c>) of members that vote, which it joins. One that runs is enough;
    /// with all of them, any may be down at the start. A name before the address (<c>name=host:port</c>) is needed only where the
    /// certificate there is for nothing but that name. There may be any number of such members. They lead like others, and need no
    /// <see cref="Members"/>, no <see cref="DataDirectory"/>, and no name: theirs is the machine's with the process id, unless
    /// <see cref="Member"/> gives each another. Default: none, which means a member that votes.
    /// </summary>
    public IList<string> Join { get; } = [];

    /// <summary>
    /// Where this member listens (<c>host:port</c>), when that is not the address in <see cref="Members"/> at which the others dial it:
    /// behind a published container port, an address translation or a proxy. <c>0.0.0.0:7101</c>, <c>[::]:7101</c> and <c>*:7101</c> listen
    /// on every address of the machine. As what stands between may refuse connections while this process lives, a crash is then certain
    /// only when the lease has run out; see <see cref="CrashDetection.ConnectionRefusedByProxy"/>.
    /// Default: the address in <see cref="Members"/>; for a member that joins any free port.
    /// </summary>
    public string? ListenAddress { get; set; }

    /// <summary>
    /// The address (<c>host:port</c>) at which the voters reach a member that joins. <c>failover members add</c> verifies and records it.
    /// Use a host name that stays the same when the host or pod is replaced. Changing it later does not move a voter. Default: this
    /// member's entry in <see cref="Join"/>, a host name in <see cref="ListenAddress"/>, or else what the coordinator finds.
    /// </summary>
    public string? ClusterAddress { get; set; }

    /// <summary>
    /// Facts about this member that others may see, for example <c>zone</c>. At most 32, each of at most 200 characters. Default: none.
    /// </summary>
    public IDictionary<string, string> Labels { get; } = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Where applications reach this member, for example its HTTP base address; shown in <see cref="LeaderInfo.Address"/>, and not
    /// used by the cluster. At most 500 characters. Default: none.
    /// </summary>
    public string? AdvertisedAddress { get; set; }

    /// <summary>Whether this member only votes and coordinates, and never leads. Default: false.</summary>
    public bool Witness { get; set; }

    /// <summary>
    /// Where this member keeps the replicated log. One process at a time may use it, and it must survive restarts. Default:
    /// <c>Failover/{application}/{cluster}/{member}</c> below the user's local application data folder.
    /// </summary>
    public string? DataDirectory { get; set; }

    /// <summary>
    /// How long a member may act without hearing from the coordinator, and so how long a failover takes when a crash cannot be
    /// confirmed. Default: 2 s. From 200 ms to 5 min; less <see cref="LeaseSafetyMargin"/> it must cover the coordinator's own
    /// failover: 4 x <see cref="ElectionTimeoutUpper"/> + 2 x <see cref="RenewalInterval"/>.
    /// </summary>
    public TimeSpan LeaseDuration { get; set; } = Timing.Default.Lease;

    /// <summary>How often a member renews its session. Default: 250 ms. From 10 ms to a quarter of <see cref="LeaseDuration"/>.</summary>
    public TimeSpan RenewalInterval { get; set; } = Timing.Default.RenewalInterval;

    /// <summary>
    /// The shortest time without word of the coordinator after which a member tries to become it. Default: 150 ms. From 30 ms to
    /// 1 min.
    /// </summary>
    public TimeSpan ElectionTimeoutLower { get; set; } = Timing.Default.LowerElectionTimeout;

    /// <summary>
    /// The longest such time; each try draws between the two. Default: 300 ms. More than <see cref="ElectionTimeoutLower"/>, at most 1
    /// min.
    /// </summary>
    public TimeSpan ElectionTimeoutUpper { get; set; } = Timing.Default.UpperElectionTimeout;

    /// <summary>
    /// How long a member waits for another's vote, besides the way to it and back and the time that a flush takes. Default: 50 ms. From 1 ms
    /// to a third of <see cref="ElectionTimeoutLower"/>.
    /// </summary>
    public TimeSpan RequestTimeout { get; set; } = Timing.Default.RequestTimeout;

    /// <summary>
    /// How long a member first tries to connect to another; one that is far away gets more. Default: 50 ms. From 1 ms to a third of
    /// <see cref="ElectionTimeoutLower"/>.
    /// </summary>
    public TimeSpan ConnectTimeout { get; set; } = Timing.Default.ConnectTimeout;

    /// <summary>
    /// By what fraction the rates of two members' monotonic clocks may differ. The coordinator waits that much longer than
    /// <see cref="LeaseDuration"/>. Default: 0.02. From 0 to 0.5.
    /// </summary>
    public double ClockRateTolerance { get; set; } = Timing.Default.ClockRateTolerance;

    /// <summary>
    /// How much before the end of its lease a member stops acting and cancels its leadership tokens. Default: 200 ms. From 1 ms to
    /// less than half of <see cref="LeaseDuration"/>.
    /// </summary>
    public TimeSpan LeaseSafetyMargin { get; set; } = Timing.Default.SafetyMargin;

    /// <summary>What proves that a member's process is gone. Default: <see cref="CrashDetection.ConnectionRefused"/>.</summary>
    public CrashDetection CrashDetection { get; set; }

    /// <summary>
    /// Declares that only members can reach the cluster's ports, so that they may use addresses other than loopback without
    /// certificates (<see cref="Tls"/>). Default: false.
    /// </summary>
    public bool TrustNetwork { get; set; }

    /// <summary>
    /// Which operator commands are accepted through non-voting members. The coordinator's value applies, so set it on every voter and on
    /// every member that may become one. Default: <see cref="NonVoterCommands.All"/>.
    /// </summary>
    public NonVoterCommands NonVoterCommands { get; set; }

    /// <summary>The certificates with which members encrypt their connections and authenticate each other. Default: none.</summary>
    public TlsOptions Tls { get; } = new();

    /// <summary>Who is called when a promotion request opens, or nobody leads for some time. Default: nobody.</summary>
    public AlertOptions Alerts { get; } = new();

    /// <summary>How long <see cref="ILeaderElection.ConfirmAsync"/> waits for a quorum. Default: 2 s. From 1 ms to 5 min.</summary>
    public TimeSpan ConfirmTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long an operator's command waits for its answer. Default: 10 s. From 100 ms to 5 min.</summary>
    public TimeSpan OperationTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long the application's own promotion policy may take; after that an operator decides. Default: 5 s. From 1 ms to 5 min.
    /// </summary>
    public TimeSpan PolicyTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a stopping host waits for its leader services to end and for its leaderships to be released; at most four
    /// fifths of the host's own timeout (<c>HostOptions.ShutdownTimeout</c>, 30 s by default). Default: 20 s. From 0 to 1 h.
    /// </summary>
    public TimeSpan ShutdownHandOverTimeout { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Whether a member goes through a failover by itself soon after its start, within its process, so that the first real one need not wait
    /// for code to be compiled. Default: true. It takes two to three seconds of processor time, and happens only where code is compiled while the
    /// process runs.
    /// </summary>
    public bool WarmUp { get; set; } = true;

    /// <summary>
    /// How long the health checks may report Unhealthy before this member resigns. Used with <c>UseHealthChecks</c>. Default: 10 s.
    /// From 0 to 1 h.
    /// </summary>
    public TimeSpan UnhealthyGracePeriod { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How often the health checks run. Used with <c>UseHealthChecks</c>. Default: 2 s. From 10 ms to 1 h.</summary>
    public TimeSpan HealthCheckInterval { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a member is not a candidate after it gave up a leadership.</summary>
    public QuarantineOptions Quarantine { get; } = new();

    /// <summary>
    /// The elections of this host, by name (1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>); see also <c>AddElection</c>.
    /// </summary>
    public IDictionary<string, ElectionOptions> Elections { get; } =
        new Dictionary<string, ElectionOptions>(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the configuration contains the key <see cref="Join"/>, with or without addresses.</summary>
    internal bool IsJoinPresent { get; set; }

    /// <summary>Whether this member was meant to join a cluster, but has no address of one.</summary>
    internal bool IsJoinEmpty => IsJoinPresent && Join.Count == 0 && Members.Count == 0;
}
