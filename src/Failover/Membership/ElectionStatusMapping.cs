using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Membership;

/// <summary>Maps the elections in a replicated state to their status, for a running member or a data directory.</summary>
internal static class ElectionStatusMapping
{
    /// <summary>The status of every election in the state.</summary>
    public static IReadOnlyList<ElectionStatus> Elections(
        ClusterState state,
        IReadOnlyList<KeySourceProblem>? keySources = null,
        IReadOnlyCollection<string>? voters = null,
        RepeatedFailureReader? failures = null) =>
        [.. state.Elections.Values.Select(election => Of(state, election, keySources ?? [], voters, failures))];

    public static IReadOnlyDictionary<string, string> LabelsOf(SessionState? session) =>
        session?.Labels ?? System.Collections.ObjectModel.ReadOnlyDictionary<string, string>.Empty;

    public static ElectionStatus Of(
        ClusterState state,
        ElectionState election,
        IReadOnlyList<KeySourceProblem> keySources,
        IReadOnlyCollection<string>? voters = null,
        RepeatedFailureReader? failures = null)
    {
        var vacancy = VacancyReport.Of(state, election, keySources, voters);
        var configured = ConfiguredPolicy.Of(state, election, voters);
        var failure = failures?.Find(election);
        return new ElectionStatus
        {
            Name = election.Name,
            Partition = state.FindPartition(election.Name),
            HidesGroup = state.Elections.HasGroup(election.Name),
            WhyVacant = vacancy?.Why,
            NextStep = vacancy?.NextStep,
            AwaitsKeySource = VacancyReport.AwaitsKeySource(state, election, keySources),
            ServiceKeepsFailing = VacancyReport.HasServiceFailedRepeatedly(election),
            RepeatedFailure = failure,
            PeriodicFailure = failure is null ? failures?.FindPeriodic(election) : null,
            RepeatedLoss = failures?.FindLoss(election),
            Term = election.Term,
            Leader = election.Leader is { } leader
                ? new LeaderInfo(leader.Member, leader.Incarnation, state.Find(leader)?.Address, LabelsOf(state.Find(leader)))
                : null,
            Cause = election.Cause,
            Since = election.Since,
            DetectionMs = election.DetectionMs,
            Policy = election.Policy,
            PolicyRevision = election.PolicyRevision,
            IsPolicySetByOperator = election.IsPolicySetByOperator,
            ConfiguredPolicy = configured?.Policy,
            ConfiguredOtherwise = configured?.ConfiguredOtherwise ?? [],
            PolicyWaitsFor = voters is null ? null : configured?.DescribeWait(state, election, voters),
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
}
