using Failover.Configuration;
using Failover.Sessions;

namespace Failover;

/// <summary>
/// The settings of this process's cluster member. They are bound from a configuration section (by convention <c>Failover</c>) and validated
/// when the host starts. All errors are reported together, each with its key.
/// </summary>
/// <remarks>
/// All members need the same <see cref="ClusterId"/>. The initial voters need the same <see cref="Members"/>; other members can use
/// <see cref="Join"/> instead. Names are case-insensitive. Durations have the format <c>hh:mm:ss.fff</c>. The options are read once at
/// startup.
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
    private readonly TimingSettings _timings = new();

    /// <summary>
    /// The name of the cluster: 1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>. Members with different names reject each other.
    /// Set it before the first start, because data directories and certificates are bound to it. Default: <c>failover</c>.
    /// </summary>
    public string ClusterId { get; set; } = "failover";

    /// <summary>
    /// The name of this member: 1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>. Required with <see cref="Members"/>, optional
    /// with <see cref="Join"/>, and not allowed without either. A member that is not in <see cref="Members"/> joins them if it has a
    /// <see cref="ListenAddress"/> and a <see cref="DataDirectory"/>.
    /// </summary>
    public string? Member { get; set; }

    /// <summary>
    /// The initial voters, including this one, as a map from name to cluster address (<c>host:port</c>). In configuration, a list of
    /// <c>name=host:port</c> or one comma-separated value also works. Use an odd number. Default: none. Without this setting or
    /// <see cref="Join"/>, a host in the <c>Development</c> environment is a cluster of one, and any other host fails to start.
    /// </summary>
    public IDictionary<string, string> Members { get; } = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The addresses (<c>host:port</c>) of the voters that this process joins as a non-voting member; an entry may hold several, separated
    /// by commas. One reachable voter is enough. Use <c>name=host:port</c> if a voter's certificate has only its member name. Non-voting
    /// members can lead, and need no <see cref="DataDirectory"/>. Their default name is the host name, the process id and a random suffix.
    /// In configuration, an empty value without <see cref="Members"/> is an error. Default: none.
    /// </summary>
    public IList<string> Join { get; } = [];

    /// <summary>
    /// The address (<c>host:port</c>) to listen on, if it differs from the one that other members connect to, for example behind a
    /// published container port, NAT or a proxy. <c>*:7101</c> listens on all IPv4 and IPv6 addresses, and <c>0.0.0.0:7101</c> only on
    /// IPv4. Behind NAT or a proxy, failover waits for the lease to expire; see <see cref="CrashDetection.ConnectionRefusedByProxy"/>.
    /// Default: the address in <see cref="Members"/>, or any free port with <see cref="Join"/>.
    /// </summary>
    public string? ListenAddress { get; set; }

    /// <summary>
    /// The address (<c>host:port</c>) at which the voters reach a member that joins. <c>failover members add</c> verifies and records it.
    /// Use a host name that stays the same when the host or pod is replaced. Later, only a recovery records a change. Default:
    /// this member's entry in <see cref="Join"/>, a host name in <see cref="ListenAddress"/>, or else what the coordinator finds.
    /// </summary>
    public string? ClusterAddress { get; set; }

    /// <summary>
    /// Key-value pairs that describe this member to others, for example <c>zone</c>. At most 32, each of at most 200 characters. Default:
    /// none.
    /// </summary>
    public IDictionary<string, string> Labels { get; } = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// The address at which clients reach this member, for example its HTTP base URL. It appears in <see cref="LeaderInfo.Address"/>, and
    /// the cluster itself does not use it. At most 500 characters. Default: none.
    /// </summary>
    public string? AdvertisedAddress { get; set; }

    /// <summary>Whether this member is a witness, which votes and can be the coordinator but never leads. Default: false.</summary>
    public bool Witness { get; set; }

    /// <summary>
    /// Whether this member may lead. If false, it only observes its elections and runs no leader service, whatever their own settings. An
    /// explicit true confirms that it should also lead the elections that only its configuration defines. Default: true.
    /// </summary>
    public bool? Candidate { get; set; }

    /// <summary>
    /// The directory for the Raft log. It must persist across restarts, and only one process may use it at a time. Use an absolute
    /// path outside the application's folder. A voter with non-loopback addresses requires it, and so does the only voter outside
    /// <c>Development</c>, unless its default directory already holds its data. Default:
    /// <c>Failover/{application}/{cluster}/{member}</c> in the user's local application data folder, or none with <see cref="Join"/>.
    /// </summary>
    public string? DataDirectory { get; set; }

    /// <summary>
    /// How long a member may act without a confirmed renewal. This is the failover time when a crash cannot be confirmed. Default: 2 s.
    /// From 200 ms to 5 min. To outlast a change of coordinator, it must be at least 4 x <see cref="ElectionTimeoutUpper"/> + 2 x
    /// <see cref="RenewalInterval"/> + <see cref="LeaseSafetyMargin"/>. If it is too short for their defaults, the timings that are not
    /// set are derived from it.
    /// </summary>
    /// <remarks>The properties of derived timings keep returning their defaults. The member logs the values in use at startup.</remarks>
    public TimeSpan LeaseDuration { get; set; } = Timing.Default.Lease;

    /// <summary>How often a member renews its session. Default: 250 ms. From 10 ms to a quarter of <see cref="LeaseDuration"/>.</summary>
    public TimeSpan RenewalInterval
    {
        get => _timings.RenewalInterval.Read();
        set => _timings.RenewalInterval.Write(value);
    }

    /// <summary>
    /// The minimum Raft election timeout: the time without contact with the coordinator after which a voter tries to replace it. Default:
    /// 150 ms. From 30 ms to 1 min.
    /// </summary>
    public TimeSpan ElectionTimeoutLower
    {
        get => _timings.LowerElectionTimeout.Read();
        set => _timings.LowerElectionTimeout.Write(value);
    }

    /// <summary>
    /// The maximum Raft election timeout. Each attempt uses a random value between the two. Default: 300 ms. More than
    /// <see cref="ElectionTimeoutLower"/>, at most 1 min.
    /// </summary>
    public TimeSpan ElectionTimeoutUpper
    {
        get => _timings.UpperElectionTimeout.Read();
        set => _timings.UpperElectionTimeout.Write(value);
    }

    /// <summary>
    /// How long a voter waits for a vote, in addition to the round trip and the disk flush. Default: 50 ms. From 1 ms to a third of
    /// <see cref="ElectionTimeoutLower"/>.
    /// </summary>
    public TimeSpan RequestTimeout
    {
        get => _timings.RequestTimeout.Read();
        set => _timings.RequestTimeout.Write(value);
    }

    /// <summary>
    /// The initial timeout for connecting to another member. It grows for distant members. Default: 50 ms. From 1 ms to a third of
    /// <see cref="ElectionTimeoutLower"/>.
    /// </summary>
    public TimeSpan ConnectTimeout
    {
        get => _timings.ConnectTimeout.Read();
        set => _timings.ConnectTimeout.Write(value);
    }

    /// <summary>
    /// The fraction by which the rates of two members' monotonic clocks may differ. The coordinator waits that much longer than
    /// <see cref="LeaseDuration"/>. Default: 0.02. From 0 to 0.5.
    /// </summary>
    public double ClockRateTolerance { get; set; } = Timing.Default.ClockRateTolerance;

    /// <summary>
    /// How long before its lease expires a member stops acting and cancels its leadership tokens. Default: 200 ms. From 1 ms to less than
    /// half of <see cref="LeaseDuration"/>.
    /// </summary>
    public TimeSpan LeaseSafetyMargin
    {
        get => _timings.SafetyMargin.Read();
        set => _timings.SafetyMargin.Write(value);
    }

    /// <summary>How a crash is confirmed before the lease expires. Default: <see cref="CrashDetection.ConnectionRefused"/>.</summary>
    public CrashDetection CrashDetection { get; set; }

    /// <summary>
    /// Allows non-loopback addresses without <see cref="Tls"/>. Set it only if nothing but members can reach the cluster ports. Default:
    /// false.
    /// </summary>
    public bool TrustNetwork { get; set; }

    /// <summary>
    /// Which operator commands are accepted through non-voting members. The coordinator's value applies, so set it on every voter and on
    /// every member that may become one. Default: <see cref="NonVoterCommands.All"/>.
    /// </summary>
    public NonVoterCommands NonVoterCommands { get; set; }

    /// <summary>The certificates for mutual TLS between members. Default: none.</summary>
    public TlsOptions Tls { get; } = new();

    /// <summary>Where alerts are sent when a promotion request opens or an election has no leader. Default: no alerts.</summary>
    public AlertOptions Alerts { get; } = new();

    /// <summary>How long <see cref="ILeaderElection.ConfirmAsync"/> waits for a quorum. Default: 2 s. From 1 ms to 5 min.</summary>
    public TimeSpan ConfirmTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long an operator's command waits for a result. Default: 10 s. From 100 ms to 5 min.</summary>
    public TimeSpan OperationTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a custom promotion policy may take before the decision goes to an operator. Default: 5 s. From 1 ms to 5 min.
    /// </summary>
    public TimeSpan PolicyTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long a stopping host waits for its leader services to end and its leaderships to be released. It is capped at 80% of
    /// <c>HostOptions.ShutdownTimeout</c> (30 s by default). Default: 20 s. From 0 to 1 h.
    /// </summary>
    public TimeSpan ShutdownHandOverTimeout { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Whether the process rehearses a failover in memory shortly after startup, so that the first real one does not wait for the JIT. It
    /// costs two to three seconds of CPU time, and is skipped with Native AOT or a CPU limit below one core. Default: true.
    /// </summary>
    public bool WarmUp { get; set; } = true;

    /// <summary>
    /// How long the health checks may report Unhealthy before this member resigns. Used with <c>UseHealthChecks</c>. Default: 10 s.
    /// From 0 to 1 h.
    /// </summary>
    public TimeSpan UnhealthyGracePeriod { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How often the health checks run. Used with <c>UseHealthChecks</c>. Default: 2 s. From 10 ms to 1 h.</summary>
    public TimeSpan HealthCheckInterval { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a work item may wait for the thread pool before this member stops renewing its lease, so that another member takes over.
    /// A value below <see cref="LeaseDuration"/> counts as <see cref="LeaseDuration"/>. A value above 10 s also delays the failover from a
    /// hung disk. Default: 10 s. From 0 to 1 h.
    /// </summary>
    public TimeSpan MaxThreadPoolDelay { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a member is excluded as a candidate after it gives up a leadership.</summary>
    public QuarantineOptions Quarantine { get; } = new();

    /// <summary>
    /// The settings of this host's elections by name (1 to 100 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>). Declare each one with
    /// <c>AddElection</c>.
    /// </summary>
    public IDictionary<string, ElectionOptions> Elections { get; } =
        new Dictionary<string, ElectionOptions>(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the configuration contains the key <see cref="Join"/>, with or without addresses.</summary>
    internal bool IsJoinPresent { get; set; }

    /// <summary>Whether this member was meant to join a cluster, but has no address of one.</summary>
    internal bool IsJoinEmpty => IsJoinPresent && Join.Count == 0 && Members.Count == 0;

    /// <summary>Whether the configuration has a value in <see cref="Members"/>, which need not contain a voter.</summary>
    internal bool HasMembersValue { get; set; }

    /// <summary>The top-level settings for which the configuration has a value that could not be read, and was left out.</summary>
    internal HashSet<string> RejectedSettings { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether configured voters were left out, so that nothing can be concluded from their absence.</summary>
    internal bool AreVotersRejected => RejectedSettings.Contains(nameof(Join)) || RejectedSettings.Contains(nameof(Members));

    /// <summary>Whether the application has decided on the voters, even if it removed them again afterwards, as a test may.</summary>
    internal bool HasChosenVoters { get; private set; }

    /// <summary>Whether the testing kit has replaced the configured cluster, so that the missing voters are intended.</summary>
    internal bool IsStandaloneForTest { get; private set; }

    /// <summary>Whether this member belongs to a <c>TestCluster</c>, which does not read the application's configuration.</summary>
    internal bool IsInTestCluster { get; set; }

    /// <summary>Whether this member is <c>failover serve</c> or <c>run</c>, so that errors name their options.</summary>
    internal bool IsHostedByCli { get; set; }

    /// <summary>Records that the voters are chosen, if any are listed now.</summary>
    internal void NoteVoters() => HasChosenVoters |= Members.Count > 0 || Join.Count > 0;

    /// <summary>Whether this member may lead an election. False wins, so shared settings cannot make a staging slot lead.</summary>
    internal bool IsCandidateOf(ElectionOptions election) => !Witness && Candidate != false && election.Candidate != false;

    /// <summary>Replaces the configured cluster with a single-member cluster.</summary>
    internal void MakeStandalone(string directory)
    {
        Members.Clear();
        Join.Clear();
        (IsJoinPresent, HasChosenVoters, IsStandaloneForTest) = (false, true, true);
        (Member, ListenAddress, ClusterAddress, DataDirectory) = (null, null, null, directory);
        (Witness, Candidate) = (false, true);
        Tls.RemoveCertificates();
    }

    /// <summary>Returns the timing that results from these options with the given lease.</summary>
    internal Timing TimingFor(TimeSpan lease) => _timings.For(lease) with { ClockRateTolerance = ClockRateTolerance };
}
