using System.Collections.Frozen;
using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Shared;

namespace Failover.Hosting;

/// <summary>Converts validated options to the driver's settings.</summary>
internal static class ClusterSettingsFactory
{
    /// <summary>Converts the options.</summary>
    /// <param name="options">Options that passed validation.</param>
    /// <param name="applicationName">The host's application name, for the default data directory.</param>
    /// <param name="advice">Warnings about the options, for the log.</param>
    /// <exception cref="InvalidOperationException">The default data directory cannot be determined.</exception>
    public static ClusterSettings Create(FailoverOptions options, string applicationName, IEnumerable<string>? advice = null) =>
        InitialVoter.Apply(
            (options.Join.Count > 0 || JoinRules.JoinsMembers(options) ? CreateJoined(options) : CreateVoter(options, applicationName)) with
            {
                Application = applicationName,
                Advice = [.. advice ?? []],
            });

    /// <summary>Replaces the election that configures each set with the elections of the set's partitions.</summary>
    public static ClusterSettings WithPartitionSets(this ClusterSettings settings, IReadOnlyDictionary<string, PartitionSet> sets)
    {
        var elections = settings.Elections.SelectMany(election => sets.TryGetValue(election.Key, out var set)
            ? set.Partitions.Select(partition => KeyValuePair.Create(partition.Election, election.Value))
            : [election]);
        return settings with { PartitionSets = sets, Elections = elections.ToDictionary() };
    }

    private static ClusterSettings CreateJoined(FailoverOptions options)
    {
        var entries = MemberList.Read(options.Join).Concat(MemberList.Read(options.Members))
            .Select(entry => (entry.Name, Address: Read(entry.Address)))
            .ToArray();
        MemberAddress[] join = [.. entries.Select(entry => entry.Address)];

        // Listen only on loopback if all voters are there, and otherwise on all interfaces.
        EndPoint anywhere = join.All(address => address.IsLoopback) && join[0].EndPoint is IPEndPoint { Address: var loopback }
            ? new IPEndPoint(loopback, 0)
            : new DnsEndPoint("*", 0);
        var named = entries.Where(entry => entry.Name.Length > 0).ToFrozenDictionary(entry => entry.Name, entry => entry.Address.EndPoint);
        return CreateCommon(
            options,
            string.IsNullOrEmpty(options.Member) ? DefaultMemberName.Create() : options.Member,
            new VoterConfiguration(named)
            {
                HasVote = false,
                Generation = options.DataDirectory is null ? VoterConfiguration.NoGeneration : VoterList.First,
                Join = [.. join.Select(address => address.EndPoint)],
            },
            options.DataDirectory is { } directory ? Path.GetFullPath(directory) : "") with
        {
            ClusterAddress = JoinRules.FindClusterAddress(options),
            ListenEndPoint = options.ListenAddress is { } listen ? ParseListen(listen) : anywhere,
        };
    }

    private static ClusterSettings CreateVoter(FailoverOptions options, string applicationName)
    {
        var members = MemberList.Read(options.Members).ToFrozenDictionary(member => member.Name, member => Read(member.Address).EndPoint);
        var self = string.IsNullOrEmpty(options.Member) ? ClusterSettings.StandaloneMember : options.Member;
        if (members.Count == 0)
        {
            members = new Dictionary<string, EndPoint> { [self] = new IPEndPoint(IPAddress.Loopback, 0) }.ToFrozenDictionary();
        }

        var directory = Path.GetFullPath(options.DataDirectory ?? DefaultDirectory(applicationName, options.ClusterId, self));
        return CreateCommon(options, self, new VoterConfiguration(members), directory) with
        {
            ClusterAddress = options.ClusterAddress is { } own ? Read(own).EndPoint : null,
            ListenEndPoint = options.ListenAddress is { } address ? ParseListen(address) : null,
            PreviousDirectory = options.DataDirectory is null && self != ClusterSettings.StandaloneMember
                ? DefaultDirectory(applicationName, options.ClusterId, ClusterSettings.StandaloneMember)
                : null,
            IsWithoutSettings = options.Members.Count == 0 && options.DataDirectory is null,
        };
    }

    private static ClusterSettings CreateCommon(
        FailoverOptions options, string self, VoterConfiguration voters, string dataDirectory) => new()
        {
            ClusterId = options.ClusterId,
            Self = self,
            InitialVoters = voters,
            DataDirectory = dataDirectory,
            Elections = options.Elections.ToDictionary(),
            Labels = options.Labels.ToFrozenDictionary(),
            AdvertisedAddress = options.AdvertisedAddress,
            IsWitness = options.Witness,
            WarmUp = options.WarmUp,
            Timing = options.TimingFor(options.LeaseDuration),
            CrashDetection = options.CrashDetection,
            NonVoterCommands = options.NonVoterCommands,
            Tls = options.Tls.IsConfigured ? options.Tls : null,
            ConfirmTimeout = options.ConfirmTimeout,
            OperationTimeout = options.OperationTimeout,
            PolicyTimeout = options.PolicyTimeout,
            ShutdownHandOverTimeout = options.ShutdownHandOverTimeout,
            UnhealthyGracePeriod = options.UnhealthyGracePeriod,
            HealthCheckInterval = options.HealthCheckInterval,
            QuarantineAfterResignation = options.Quarantine.AfterResignation,
            QuarantineAfterServiceFailure = options.Quarantine.AfterServiceFailure,
            Advice = [],
        };

    private static MemberAddress Read(string address) =>
        MemberAddress.TryParse(address.Trim(), out var parsed, out var problem)
            ? parsed
            : throw new InvalidOperationException($"'{address}': {problem}");

    private static EndPoint ParseListen(string address) =>
        MemberAddress.TryParseListen(address, out var parsed, out var problem)
            ? parsed.EndPoint
            : throw new InvalidOperationException($"'{address}': {problem}");

    private static string DefaultDirectory(string applicationName, string clusterId, string self)
    {
        var root = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        if (root.Length == 0)
        {
            throw new InvalidOperationException(
                "This user has no local application data folder (on Linux: neither XDG_DATA_HOME nor HOME is set). " +
                "Set Failover:DataDirectory to a directory that survives restarts.");
        }

        var application = string.Concat(applicationName.Select(c => NameSyntax.IsValid($"a{c}") ? c : '_')).Trim('.');
        return Path.Combine(root, "Failover", application.Length == 0 ? "application" : application, clusterId, self);
    }
}
