using System.Collections.Frozen;
using Failover.Configuration;
using Failover.Coordination;
using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Driver;

/// <summary>The settings of the driver and the core.</summary>
internal sealed record DriverSettings(MemberSettings Session, CoordinatorSettings Coordinator)
{
    /// <summary>How much longer than a probe the members may take to report their view of a peer.</summary>
    private static readonly TimeSpan ReportMargin = TimeSpan.FromMilliseconds(100);

    /// <summary>How long opening a channel, a barrier or a proposal may take before it counts as failed.</summary>
    public TimeSpan CallTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long the thread pool may be starved before this member stops renewing its lease. At least the lease.</summary>
    public TimeSpan MaxThreadPoolDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a member whose leader service failed is not a candidate of that election.</summary>
    public TimeSpan QuarantineAfterServiceFailure { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The registration for each group in which this member is a candidate. A join fills in the election's name.</summary>
    public IReadOnlyDictionary<string, Registration> Groups { get; init; } = FrozenDictionary<string, Registration>.Empty;

    /// <summary>Returns the voters that this member knows. The settings of a non-voting member need not name them.</summary>
    public Func<IReadOnlyCollection<string>> FindVoters { get; init; } = () => Coordinator.Members;

    /// <summary>Derives the settings of a new process. Options that no other layer needs are read directly.</summary>
    public static DriverSettings Create(FailoverOptions options, ClusterSettings settings, CurrentVoters voters)
    {
        var maxThreadPoolDelay = options.MaxThreadPoolDelay > settings.Timing.Lease ? options.MaxThreadPoolDelay : settings.Timing.Lease;
        var session = new MemberSettings
        {
            Member = settings.Self,
            Process = Guid.NewGuid(),
            StartsAsNonVoter = settings.StartsAsNonVoter,
            CanVote = settings.CanVote,
            ClusterAddress = settings.ClusterAddress is { } own ? EndPointText.Format(own) : null,
            Address = options.AdvertisedAddress,
            Labels = options.Labels.ToFrozenDictionary(),
            Registrations =
            [
                .. settings.Elections
                    .Where(election => options.IsCandidateOf(election.Value))
                    .Where(election => PartitionSet.Find(settings.PartitionSets, election.Key) is null)
                    .OrderBy(election => election.Key, StringComparer.Ordinal)
                    .Select(election => Register(election.Key, election.Value, balancesByDefault: false)),
            ],
            PartitionSets =
            [
                .. from set in settings.PartitionSets.Values
                   let election = settings.Elections[set[0].Election]
                   where options.IsCandidateOf(election)
                   select new PartitionRegistration(Register(set.Name, election, balancesByDefault: true), set.Count),
            ],
            Timing = settings.Timing,

            // A starved member applies nothing either.
            MaxStaleTime = maxThreadPoolDelay > MemberSettings.DefaultMaxStaleTime
                ? maxThreadPoolDelay
                : MemberSettings.DefaultMaxStaleTime,
            LeaseExpiryOnly = settings.CrashDetection == CrashDetection.LeaseExpiryOnly
                || settings.Elections.Values.Any(election => election.RunsOutOfProcess),
            EndsWithServicesOf = settings.Elections
                .Concat(settings.Groups.Select(group => KeyValuePair.Create(NameSyntax.AllOf(group.Key), group.Value)))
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
            ProbeTimeout = settings.ProbeTimeout + ReportMargin,
            OrphanDelay = options.Alerts.NobodyLeadsFor,
            LacksAlertReceiver = !options.Alerts.IsConfigured,
            NonVoterCommands = settings.NonVoterCommands,
            ResignationQuarantine = options.Quarantine.AfterResignation,
            ConfirmCrashes = settings.CanVote && settings.CrashDetection != CrashDetection.LeaseExpiryOnly,
        };
        return new DriverSettings(session, coordinator)
        {
            FindVoters = () => [.. voters.Value.Members.Keys],
            MaxThreadPoolDelay = maxThreadPoolDelay,
            QuarantineAfterServiceFailure = options.Quarantine.AfterServiceFailure,
            Groups = settings.Groups.Where(group => options.IsCandidateOf(group.Value))
                .ToDictionary(group => group.Key, group => Register(group.Key, group.Value, balancesByDefault: true)),
        };
    }

    private static Registration Register(string name, ElectionOptions options, bool balancesByDefault) =>
        new(name, options.Priority, options.Promotion.ToPolicy())
        {
            BalanceDelayMs = (options.AutoBalance ?? balancesByDefault) ? (int)options.BalanceDelay.TotalMilliseconds : null,
            StopTimeoutMs = options.StopTimeout > CoordinatorSettings.CoveredStopTimeout
                ? (int)options.StopTimeout.TotalMilliseconds
                : null,
        };
}
