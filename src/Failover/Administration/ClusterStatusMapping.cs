using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>
/// Maps the replicated state to the status that operators see. Lists that depend on the elections are built on first use, because health
/// probes and change streams read the status without them.
/// </summary>
internal static class ClusterStatusMapping
{
    private const int MaxLedListed = 100;

    public static ClusterStatus Of(
        ClusterState state,
        ClusterSettings settings,
        VoterConfiguration voters,
        string? coordinator,
        Outage? outage,
        SessionLease? lease,
        ICertificateValidity? certificates,
        IReadOnlyList<RejectedRegistration> rejections,
        IReadOnlyList<KeySourceProblem> keySources,
        RepeatedFailureReader? failures)
    {
        var leaseRemaining = lease?.Remaining;
        var elections = new LazyList<ElectionStatus>(
            () => ElectionStatusMapping.Elections(state, keySources, state.VotersOr([.. voters.Members.Keys]), failures));
        return new ClusterStatus
        {
            ClusterId = settings.ClusterId,
            Member = settings.Self,
            Coordinator = coordinator,
            HasSession = leaseRemaining > TimeSpan.Zero,
            Outage = outage?.Text,
            UnreachableVoters = outage?.UnreachableVoters ?? [],
            LeaseRemainingMs = Math.Max(0, leaseRemaining?.TotalMilliseconds ?? 0),
            LeaseMs = settings.Timing.Lease.TotalMilliseconds,
            Index = state.Index,
            MembersRevision = state.Generation,
            Members = Members(state, voters, coordinator),
            Elections = elections,
            PartitionSets = new LazyList<PartitionSetStatus>(() => PartitionSetStatus.Summarize(elections)),
            RejectedRegistrations = rejections,
            KeySourceProblems = keySources,
            AuditCount = state.Audit.Count,
            AuditHead = state.Audit.Head,
            CertificateBegins = certificates?.Begins,
            CertificateExpires = certificates?.Expires,
        }.WithOutageMarked();
    }

    /// <summary>Lists each missing link at both of its voters, whichever of them has reported it.</summary>
    public static ClusterStatus WithMissingLinks(this ClusterStatus status, IReadOnlyDictionary<string, IReadOnlyList<string>> reports)
    {
        if (reports.Count == 0 || !status.HasSession)
        {
            return status;
        }

        string[] up = [.. status.Members.Where(member => member is { IsJoined: false, Session: not null }).Select(member => member.Name)];
        return status with { Members = [.. status.Members.Select(member => up.Contains(member.Name) ? WithLinks(member) : member)] };

        MemberStatus WithLinks(MemberStatus voter) =>
            voter with { MissingLinks = [.. up.Where(other => Reports(voter.Name, other) || Reports(other, voter.Name))] };

        bool Reports(string voter, string other) => reports.GetValueOrDefault(voter)?.Contains(other) == true;
    }

    private static MemberStatus[] Members(ClusterState state, VoterConfiguration voters, string? coordinator)
    {
        var led = new Lazy<ILookup<string?, ElectionState>>(() => state.Elections.Values.ToLookup(election => election.Leader?.Member));

        // The voter configuration picks up a membership change shortly after the replicated state does.
        var names = state.VotersOr([.. voters.Members.Keys]);
        return
        [
            .. names.Order(StringComparer.Ordinal).Select(member => Describe(member, AddressOf(member), isNonVoter: false)),
            .. state.Members.Values.Where(member => !names.Contains(member.Name) && member is { Session: not null } or { HasLeft: true })
                .Select(member => Describe(member.Name, member.Session?.EndPoint ?? "", isNonVoter: true)),
        ];

        string AddressOf(string member) => voters.Members.TryGetValue(member, out var address)
            ? EndPointText.Format(address)
            : state.Voters?.Voters.FirstOrDefault(voter => voter.Name == member)?.Address ?? "";

        MemberStatus Describe(string member, string clusterAddress, bool isNonVoter)
        {
            var known = state.Members.GetValueOrDefault(member);
            return new MemberStatus
            {
                Name = member,
                ClusterAddress = clusterAddress,
                IsJoined = isNonVoter,
                CanGetVote = isNonVoter && known?.Session is { CanVote: true },
                Session = known?.Session?.Id,
                Address = known?.Session?.Address,
                Labels = ElectionStatusMapping.LabelsOf(known?.Session),
                Unfit = known?.Session?.Unfit,
                Drained = known?.Drained,
                IsCoordinator = member == coordinator,
                Leads = new LazyList<string>(() => [.. led.Value[member].Take(MaxLedListed).Select(election => election.Name)]),
            };
        }
    }
}
