using Failover.Diagnostics;
using Failover.Elections;
using Failover.Operations;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Hosting.Operations;

/// <summary>Maps the replicated state to the status that operators see.</summary>
internal static class ClusterStatusMapping
{
    private const int MostLedListed = 100;

    public static ClusterStatus Of(
        ClusterState state,
        ClusterSettings settings,
        string? coordinator,
        string? outage,
        SessionLease? lease,
        ICertificateValidity? certificates)
    {
        var leaseRemaining = lease?.Remaining;
        return new ClusterStatus
        {
            ClusterId = settings.ClusterId,
            Member = settings.Self,
            Coordinator = coordinator,
            HasSession = leaseRemaining > TimeSpan.Zero,
            Outage = outage,
            LeaseRemainingMs = Math.Max(0, leaseRemaining?.TotalMilliseconds ?? 0),
            LeaseMs = settings.Timing.Lease.TotalMilliseconds,
            Index = state.Index,
            MembersRevision = state.Generation,
            Members = Members(state, settings, coordinator),
            Elections = Elections(state),
            AuditCount = state.Audit.Count,
            AuditHead = state.Audit.Head,
            CertificateBegins = certificates?.Begins,
            CertificateExpires = certificates?.Expires,
        }.WithOutageMarked();
    }

    /// <summary>The status of every election in the state.</summary>
    public static IReadOnlyList<ElectionStatus> Elections(ClusterState state) =>
        [.. state.Elections.Values.Select(election => Of(state, election, VacancyReport.Of(state, election)))];

    private static MemberStatus[] Members(ClusterState state, ClusterSettings settings, string? coordinator)
    {
        var led = state.Elections.Values.Where(election => election.Leader is not null)
            .ToLookup(election => election.Leader!.Value.Member, StringComparer.Ordinal);

        // The settings pick up a membership change shortly after the replicated state does.
        var (addresses, voters) = (settings.Members, state.Voters);
        var names = state.VotersOr([.. addresses.Keys]);
        return
        [
            .. names.Order(StringComparer.Ordinal).Select(member => Describe(member, AddressOf(member), isJoined: false)),
            .. state.Members.Values.Where(member => !names.Contains(member.Name) && member is { Session: not null } or { HasLeft: true })
                .Select(member => Describe(member.Name, member.Session?.EndPoint ?? "", isJoined: true)),
        ];

        string AddressOf(string member) => addresses.TryGetValue(member, out var address)
            ? EndPointText.Format(address)
            : voters?.Voters.FirstOrDefault(voter => voter.Name == member)?.Address ?? "";

        MemberStatus Describe(string member, string clusterAddress, bool isJoined)
        {
            var known = state.Members.GetValueOrDefault(member);
            return new MemberStatus
            {
                Name = member,
                ClusterAddress = clusterAddress,
                IsJoined = isJoined,
                CanGetVote = isJoined && known?.Session is { CanVote: true },
                Session = known?.Session?.Id,
                Address = known?.Session?.Address,
                Labels = LabelsOf(known?.Session),
                Unfit = known?.Session?.Unfit,
                Drained = known?.Drained,
                IsCoordinator = member == coordinator,
                Leads = [.. led[member].Take(MostLedListed).Select(election => election.Name)],
            };
        }
    }

    private static ElectionStatus Of(ClusterState state, ElectionState election, VacancyReport? vacancy)
    {
        var configured = ConfiguredPolicy.Of(state, election);
        return new ElectionStatus
        {
            Name = election.Name,
            WhyVacant = vacancy?.Why,
            NextStep = vacancy?.NextStep,
            Term = election.Term,
            Leader = election.Leader is { } leader
                ? new LeaderInfo(leader.Member, leader.Incarnation, state.Find(leader)?.Address, LabelsOf(state.Find(leader)))
                : null,
            Cause = election.Cause,
            Since = election.Since,
            Policy = election.Policy,
            PolicyRevision = election.PolicyRevision,
            IsPolicySetByOperator = election.IsPolicySetByOperator,
            ConfiguredPolicy = configured?.Policy,
            ConfiguredOtherwise = configured?.ConfiguredOtherwise ?? [],
            Candidates = [.. election.Candidates.Values.Select(candidate => Of(state, election, candidate))],
            History = election.History,
            Request = election.Request,
            HandOver = election.HandOver,
            Pause = election.Pause,
            Quarantined = [.. election.Quarantined.Values],
            PassedOver = election.PassedOver,
        };
    }

    private static CandidateReport Of(ClusterState state, ElectionState election, Candidate candidate) => new()
    {
        Member = candidate.Member,
        Session = state.SessionOf(candidate.Member)?.Id,
        Priority = candidate.Priority,
        Labels = LabelsOf(state.SessionOf(candidate.Member)),
        Excluded = Eligibility.Check(state, election, candidate.Member)?.Describe(),
    };

    private static IReadOnlyDictionary<string, string> LabelsOf(SessionState? session) =>
        session?.Labels ?? System.Collections.ObjectModel.ReadOnlyDictionary<string, string>.Empty;
}
