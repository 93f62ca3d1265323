using System.Collections.Frozen;
using System.Net;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Configuration;

/// <summary>The validated options, with defaults applied and addresses parsed. They do not change at run time.</summary>
internal sealed record ClusterSettings
{
    /// <summary>The name of this member when no members are configured.</summary>
    public const string StandaloneMember = "local";

    private static readonly TimeSpan MinProbeTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>Converts options that have passed validation.</summary>
    /// <exception cref="InvalidOperationException">The default data directory cannot be determined.</exception>
    public ClusterSettings(
        FailoverOptions options,
        string application,
        IReadOnlyDictionary<string, PartitionSet>? partitionSets = null,
        IEnumerable<string>? groups = null)
    {
        ClusterId = options.ClusterId;
        Application = application;
        ListenEndPoint = options.ListenAddress is { } listen ? MemberAddress.ParseListen(listen).EndPoint : null;
        var entries = MemberEntry.Read(options.Join).Concat(MemberEntry.Read(options.Members))
            .Select(entry => (entry.Name, Address: MemberAddress.Parse(entry.Address)))
            .ToArray();
        var named = entries.Where(entry => entry.Name.Length > 0).ToFrozenDictionary(entry => entry.Name, entry => entry.Address.EndPoint);
        var directory = options.DataDirectory;
        if (options.Join.Count > 0 || JoinRules.JoinsMembers(options))
        {
            Self = string.IsNullOrEmpty(options.Member) ? DefaultMemberName.Create() : options.Member;
            DataDirectory = directory is null ? "" : Path.GetFullPath(directory);
            ClusterAddress = JoinRules.FindClusterAddress(options);
            InitialVoters = new VoterConfiguration(named)
            {
                HasVote = false,
                Generation = CanVote ? VoterList.First : VoterConfiguration.NoGeneration,
                Join = [.. entries.Select(entry => entry.Address.EndPoint)],
            };

            // Listen only on loopback if all voters are there, and otherwise on all interfaces.
            ListenEndPoint ??= entries.All(entry => entry.Address.IsLoopback) && InitialVoters.Join[0] is IPEndPoint loopback
                ? new IPEndPoint(loopback.Address, 0)
                : new DnsEndPoint("*", 0);
        }
        else
        {
            Self = string.IsNullOrEmpty(options.Member) ? StandaloneMember : options.Member;
            DataDirectory = Path.GetFullPath(directory ?? DefaultDirectoryOf(Self));
            PreviousDirectory = directory is null && Self != StandaloneMember ? DefaultDirectoryOf(StandaloneMember) : null;
            ClusterAddress = options.ClusterAddress is { } own ? MemberAddress.Parse(own).EndPoint : null;
            InitialVoters = named.Count > 0 ? new(named) : new([new(Self, new IPEndPoint(IPAddress.Loopback, 0))]);
            IsWithoutSettings = options.Members.Count == 0 && directory is null;
        }

        PartitionSets = partitionSets ?? FrozenDictionary<string, PartitionSet>.Empty;
        Groups = (groups ?? []).ToDictionary(group => group, group => options.Elections[group], StringComparer.OrdinalIgnoreCase);
        Elections = ExpandElections(options);
        WarmUp = options.WarmUp;
        Timing = options.TimingFor(options.LeaseDuration);
        CrashDetection = options.CrashDetection;
        NonVoterCommands = options.NonVoterCommands;
        Tls = options.Tls.IsConfigured ? options.Tls : null;
        ConfirmTimeout = options.ConfirmTimeout;
        OperationTimeout = options.OperationTimeout;
        PolicyTimeout = options.PolicyTimeout;
        ShutdownHandOverTimeout = options.ShutdownHandOverTimeout;
        UnhealthyGracePeriod = options.UnhealthyGracePeriod;
        HealthCheckInterval = options.HealthCheckInterval;
    }

    public string ClusterId { get; }

    /// <summary>The name of this member.</summary>
    public string Self { get; }

    /// <summary>Whether this member starts as a non-voting member.</summary>
    public bool StartsAsNonVoter => !InitialVoters.HasVote;

    /// <summary>Whether this member has a data directory, so that it is or can become a voter.</summary>
    public bool CanVote => DataDirectory.Length > 0;

    /// <summary>
    /// The voters before the data directory is opened; <see cref="CurrentVoters"/> has the latest. Without configured members the only
    /// port is 0, so the operating system chooses it.
    /// </summary>
    public VoterConfiguration InitialVoters { get; init; }

    /// <summary>The address under which a member that joins expects to be reached as a voter; null if its settings have none.</summary>
    public EndPoint? ClusterAddress { get; }

    /// <summary>The listen address if it differs from this member's address, or null.</summary>
    public EndPoint? ListenEndPoint { get; }

    /// <summary>The full path of the data directory, which need not exist. Empty if this member cannot become a voter.</summary>
    public string DataDirectory { get; init; }

    /// <summary>Whether neither members nor a data directory are configured, as in tests and first trials.</summary>
    public bool IsWithoutSettings { get; }

    /// <summary>
    /// The default data directory that this application used before it had a member name. Null if the directory is configured or is that
    /// one.
    /// </summary>
    public string? PreviousDirectory { get; }

    /// <summary>The elections that this host registered, including one for each partition.</summary>
    public IReadOnlyDictionary<string, ElectionOptions> Elections { get; }

    /// <summary>The partition sets that this host registered, by name.</summary>
    public IReadOnlyDictionary<string, PartitionSet> PartitionSets { get; }

    /// <summary>The options of the election groups that this host registered, by name in lower case.</summary>
    public IReadOnlyDictionary<string, ElectionOptions> Groups { get; }

    /// <summary>The name of the host's application, for messages.</summary>
    public string Application { get; }

    /// <summary>Whether this process may JIT-compile the failover code in advance.</summary>
    public bool WarmUp { get; }

    public Timing Timing { get; }

    /// <summary>
    /// The timeout for probing another member, which takes two round trips, or three with TLS. Only the evidence for operators waits for an
    /// unanswered probe.
    /// </summary>
    public TimeSpan ProbeTimeout => Timing.Lease / 3 > MinProbeTimeout ? Timing.Lease / 3 : MinProbeTimeout;

    public CrashDetection CrashDetection { get; }

    public NonVoterCommands NonVoterCommands { get; }

    /// <summary>The TLS settings for connections between members, or null without TLS.</summary>
    public TlsOptions? Tls { get; }

    public TimeSpan ConfirmTimeout { get; }

    public TimeSpan OperationTimeout { get; }

    public TimeSpan PolicyTimeout { get; }

    public TimeSpan ShutdownHandOverTimeout { get; }

    /// <summary>
    /// The longest time that a process of this member takes to stop. A new one waits that long for its predecessor. Default: zero.
    /// </summary>
    public TimeSpan MaxStopTime { get; init; }

    public TimeSpan UnhealthyGracePeriod { get; }

    public TimeSpan HealthCheckInterval { get; }

    /// <summary>Warnings about valid but doubtful settings, for the log.</summary>
    public IReadOnlyList<string> Advice { get; init; } = [];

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

    private string DefaultDirectoryOf(string member) =>
        DefaultDirectory.Find(Application, ClusterId, member) ?? throw new InvalidOperationException(
            "This user has no local application data folder (on Linux: neither XDG_DATA_HOME nor HOME is set). " +
            "Set Failover:DataDirectory to a directory that survives restarts.");

    /// <summary>Replaces each partition set by its partitions. Groups are omitted, because their elections are joined later.</summary>
    private Dictionary<string, ElectionOptions> ExpandElections(FailoverOptions options)
    {
        Dictionary<string, ElectionOptions> elections = [];
        foreach (var (name, election) in options.Elections)
        {
            if (PartitionSets.TryGetValue(name, out var set))
            {
                foreach (var partition in set.Partitions)
                {
                    elections.Add(partition.Election, election);
                }
            }
            else if (!Groups.ContainsKey(name))
            {
                elections.Add(name, election);
            }
        }

        return elections;
    }
}
