using Failover.Elections;

namespace Failover.Promotion;

/// <summary>
/// The candidates of an election, ranked by priority, then reported position, then not being starved, then no or the oldest failure in
/// the current run of service failures, then not having caused the vacancy by being unhealthy, then fewest partitions of the same set, then
/// fewest leaderships, then not being the coordinator (so that one crash does not affect both roles), then name.
/// </summary>
internal sealed record Ranking(IReadOnlyList<RankedCandidate> Eligible, IReadOnlyList<Exclusion> Excluded)
{
    public static Ranking Of(
        ClusterState state, ElectionState election, ICandidateTracker tracker, bool ignoresStarvation = false, PendingLoad? pending = null)
    {
        var set = state.FindPartition(election.Name)?.Set;
        List<RankedCandidate> eligible = [];
        List<Exclusion> excluded = [];
        foreach (var candidate in election.Candidates.Values)
        {
            if (Eligibility.Check(state, election, candidate.Member, tracker) is { } why)
            {
                excluded.Add(new Exclusion(candidate.Member, why));
                continue;
            }

            var session = state.SessionOf(candidate.Member)!.Id;
            var ownProposal = election.Request?.Candidate?.Member == candidate.Member ? 1 : 0;
            eligible.Add(new RankedCandidate(
                session,
                candidate.Priority,
                tracker.PositionOf(election.Name, candidate.Member),
                tracker.LeadershipsOf(candidate.Member) + (pending?.Of(candidate.Member) ?? 0))
            {
                ExpectedLoad = tracker.LeadershipsOf(candidate.Member) + tracker.ProposalsOf(candidate.Member) - ownProposal,
                ExpectedLoadInSet = set is null
                    ? 0
                    : tracker.PartitionsOf(set, candidate.Member) + tracker.ProposalsOf(set, candidate.Member) - ownProposal,
                IsStarved = !ignoresStarvation && tracker.IsStarved(session),
                LastFailedTerm = FailureHistory.LastFailedTermOf(election, candidate.Member),
                WasUnhealthyLeader = election is { IsVacant: true, Cause: VacancyCause.Unhealthy } && election.Last?.Leader == session,
            });
        }

        eligible.Sort((left, right) => Compare(left, right, set, tracker, pending));
        return new Ranking(eligible, excluded);
    }

    /// <summary>Lists all candidates for display: the eligible ones by rank, then the others with their reasons.</summary>
    public IReadOnlyList<CandidateReport> Report(ClusterState state, ElectionState election, ICandidateTracker tracker) =>
    [
        .. Eligible.Select((candidate, index) => Describe(state, election, candidate.Session.Member, tracker) with
        {
            Rank = index + 1,
            Leaderships = candidate.Leaderships,
            Excluded = election.PassedOver.FirstOrDefault(passed => passed.Session == candidate.Session)?.Reason,
        }),
        .. Excluded.Select(exclusion =>
            Describe(state, election, exclusion.Member, tracker) with
            {
                Excluded = exclusion.Reason,
                CanForce = exclusion.CanForce,
            }),
    ];

    /// <summary>Why this member is not eligible, or null.</summary>
    public Exclusion? FindExclusion(string member) => Eligible.Any(candidate => candidate.Session.Member == member)
        ? null
        : Excluded.FirstOrDefault(exclusion => exclusion.Member == member)
            ?? new Exclusion(member, new Ineligibility(IneligibilityReason.NotACandidate));

    private static CandidateReport Describe(ClusterState state, ElectionState election, string member, ICandidateTracker tracker) => new()
    {
        Member = member,
        Session = state.SessionOf(member)?.Id,
        Priority = election.Candidates[member].Priority,
        Position = tracker.PositionOf(election.Name, member),
        Leaderships = tracker.LeadershipsOf(member),
        IsCoordinator = member == tracker.Coordinator,
        Labels = state.SessionOf(member)?.Labels ?? ReadOnlyDictionary<string, string>.Empty,
    };

    private static int Compare(RankedCandidate left, RankedCandidate right, string? set, ICandidateTracker tracker, PendingLoad? pending)
    {
        var coordinator = tracker.Coordinator;
        var order = right.Priority.CompareTo(left.Priority);
        order = order != 0 ? order : right.Position.CompareTo(left.Position);
        order = order != 0 ? order : left.IsStarved.CompareTo(right.IsStarved);
        order = order != 0 ? order : left.LastFailedTerm.CompareTo(right.LastFailedTerm);
        order = order != 0 ? order : left.WasUnhealthyLeader.CompareTo(right.WasUnhealthyLeader);
        order = order != 0 ? order : LoadInSet(left.Session.Member).CompareTo(LoadInSet(right.Session.Member));
        order = order != 0 ? order : left.Leaderships.CompareTo(right.Leaderships);
        order = order != 0 ? order : (left.Session.Member == coordinator).CompareTo(right.Session.Member == coordinator);
        return order != 0 ? order : string.CompareOrdinal(left.Session.Member, right.Session.Member);

        int LoadInSet(string member) => set is null ? 0 : tracker.PartitionsOf(set, member) + (pending?.Of(member, set) ?? 0);
    }
}
