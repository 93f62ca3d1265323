using System.Collections.Frozen;
using Failover.Configuration;
using Failover.Coordination;
using Failover.Driver;
using Failover.Elections;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>Derives each component's settings from the member's.</summary>
internal static class ClusterSettingsMapping
{
    /// <summary>How much longer than a probe the members may take to report their view of a peer.</summary>
    private static readonly TimeSpan LookMargin = TimeSpan.FromMilliseconds(100);

    /// <summary>The cluster port's settings.</summary>
    public static ClusterPortOptions ToPortOptions(
        this ClusterSettings settings, CurrentVoters voters, Guid process, CertificateStore? certificates, TimeProvider timeProvider) =>
        new()
        {
            ClusterId = settings.ClusterId,
            Self = settings.Self,
            ServesState = settings.CanVote,
            TrustsNonVoters = settings.NonVoterCommands == NonVoterCommands.All,
            Process = process,
            Voters = voters,
            ListenEndPoint = settings.ListenEndPoint,
            Application = settings.Application,
            ProbeTimeout = settings.ProbeTimeout,
            PreviousProcessTimeout = settings.PreviousProcessTimeout,
            TrustsProxies = settings.CrashDetection == CrashDetection.ConnectionRefusedByProxy,
            Security = certificates is null
                ? PlainConnections.Instance
                : new TlsConnections(settings.ToMemberNames(voters), settings.Tls!.Mode, () => certificates.Current, timeProvider),
        };

    /// <summary>The names that identify each member in a certificate.</summary>
    public static MemberNames ToMemberNames(this ClusterSettings settings, CurrentVoters voters) => new(settings.ClusterId, voters)
    {
        FindKnownHost = member => member == settings.Self && settings.ClusterAddress is { } own
            ? EndPointText.HostOf(own)
            : settings.Tls?.JoiningHosts.Where(entry => entry.Member == member).Select(entry => entry.Host).FirstOrDefault()
                ?? voters.Value.FormerHosts.GetValueOrDefault(member),
    };

    /// <summary>Loads this member's certificates; null without TLS.</summary>
    public static CertificateStore? LoadCertificates(
        this ClusterSettings settings, CurrentVoters voters, TimeProvider timeProvider, ILogger logger) =>
        settings.Tls is { } tls
            ? new CertificateStore(
                new CertificateLoader(tls, settings.ToMemberNames(voters).JudgeOf(settings.Self, settings.IsJoined, settings.CanVote)).Load,
                timeProvider,
                logger)
            : null;

    /// <summary>The settings of the driver and the core.</summary>
    public static DriverSettings ToDriverSettings(this ClusterSettings settings, CurrentVoters voters, Guid process)
    {
        var session = new MemberSettings
        {
            Member = settings.Self,
            Process = process,
            IsJoined = settings.IsJoined,
            CanVote = settings.CanVote,
            ClusterAddress = settings.ClusterAddress is { } own ? EndPointText.Format(own) : null,
            Address = settings.AdvertisedAddress,
            Labels = settings.Labels,
            Registrations = settings.IsWitness
                ? []
                : [.. settings.Elections.Where(election => PartitionSet.Find(settings.PartitionSets, election.Key) is null)
                    .OrderBy(election => election.Key, StringComparer.Ordinal)
                    .Select(election => ToEnrolment(election.Key, election.Value, isPartitionSet: false))],
            PartitionSets = settings.IsWitness
                ? []
                : [.. settings.PartitionSets.Values.Select(set =>
                    new PartitionRegistration(ToEnrolment(set.Name, settings.Elections[set[0].Election], isPartitionSet: true), set.Count))],
            Timing = settings.Timing,
            LeaseExpiryOnly = settings.CrashDetection == CrashDetection.LeaseExpiryOnly
                || settings.Elections.Values.Any(election => election.RunsOutOfProcess),
            EndsWithServicesOf = settings.Elections
                .Where(pair => pair.Value is { StuckServiceAction: StuckServiceAction.TerminateProcess } or { RunsOutOfProcess: true })
                .Select(election => election.Key)
                .ToFrozenSet(StringComparer.Ordinal),
        };
        var coordinator = new CoordinatorSettings
        {
            Self = settings.Self,
            Members = [.. settings.InitialVoters.Members.Keys],
            FindConfiguredAddress = member => voters.Value.FindConfiguredAddress(member),
            FindStoredVoters = () => voters.Value.Stored,
            Timing = settings.Timing,
            ProbeTimeout = settings.ProbeTimeout + LookMargin,
            NonVoterCommands = settings.NonVoterCommands,
            ResignationQuarantine = settings.QuarantineAfterResignation,
            ConfirmCrashes = settings.CanVote && settings.CrashDetection != CrashDetection.LeaseExpiryOnly,
        };
        return new DriverSettings(session, coordinator)
        {
            QuarantineAfterResignation = settings.QuarantineAfterResignation,
            QuarantineAfterServiceFailure = settings.QuarantineAfterServiceFailure,
        };
    }

    private static Registration ToEnrolment(string name, ElectionOptions options, bool isPartitionSet) =>
        new(name, options.Priority, options.Promotion.ToPolicy())
        {
            BalanceDelayMs = (options.AutoBalance ?? isPartitionSet) ? (int)options.BalanceDelay.TotalMilliseconds : null,
        };
}
