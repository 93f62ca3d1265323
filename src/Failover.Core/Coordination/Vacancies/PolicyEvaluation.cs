using System.Collections.Immutable;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using static Failover.PromotionVerdictKind;

namespace Failover.Coordination.Vacancies;

/// <summary>A call of a custom policy, together with its inputs. Decides which changes of the inputs make the verdict obsolete.</summary>
/// <param name="Id">Matches the verdict to the call.</param>
/// <param name="Election">The vacant election.</param>
/// <param name="Term">The term that preceded the vacancy.</param>
/// <param name="PolicyRevision">The revision of the election's policy.</param>
/// <param name="Candidates">The eligible candidates in their usual order, which ignores starvation and the load of pending calls.</param>
internal sealed record PolicyEvaluation(long Id, string Election, long Term, int PolicyRevision, ImmutableArray<SessionId> Candidates)
{
    /// <summary>
    /// The same candidates in the order that the policy was given. <c>Promote()</c> means the first, which may be the only one that the
    /// policy checks.
    /// </summary>
    public required ImmutableArray<SessionId> Offered { get; init; }

    /// <summary>Whether the call counts as load, and its order includes that of other calls. Only then may all of them promote.</summary>
    public bool SpreadsLoad { get; init; }

    /// <summary>Whether other calls added to the leaderships that this call was given.</summary>
    public bool SeesPendingLoad { get; init; }

    /// <summary>The election's partition set, or null.</summary>
    public string? Set { get; init; }

    /// <summary>Shared by the calls that overlap.</summary>
    public required PendingLoad Load { get; init; }

    /// <summary>The promotions of <see cref="Load"/> when this call started.</summary>
    public int EarlierPromotions { get; init; }

    /// <summary>The channel of the member that evaluates the policy, or null if this member does.</summary>
    public Link? Evaluator { get; init; }

    /// <summary>The verdict, or null while the first one is pending. A pending repeat or retry keeps the preceding one.</summary>
    /// <remarks>A repeat follows <c>Wait</c>, and a retry follows <see cref="Obsolescence.MayHaveBeenCrowdedOut"/>.</remarks>
    public PromotionVerdict? Verdict { get; init; }

    public bool IsRunning { get; init; } = true;

    /// <summary>Whether a verdict that would open a promotion request counts as another <c>Wait</c>.</summary>
    public bool OpensNoRequest { get; init; }

    /// <summary>Returns why the policy must be called again, instead of waiting for this call or using its verdict.</summary>
    /// <param name="state">The planned state.</param>
    /// <param name="election">The election in that state.</param>
    /// <param name="usual">The candidates that are eligible now, ordered like <see cref="Candidates"/>.</param>
    /// <param name="tracker">Reports which candidates are starved.</param>
    public Obsolescence FindObsolescence(
        ClusterState state, ElectionState election, IReadOnlyList<RankedCandidate> usual, ICandidateTracker tracker)
    {
        var promotesBest = Verdict is { Kind: Promote, Member: null };
        return Verdict?.Kind switch
        {
            _ when Term != election.Term => Obsolescence.OtherVacancy,
            _ when PolicyRevision != election.PolicyRevision => Obsolescence.PolicyChanged,
            _ when !HasSameCandidates(usual) => Obsolescence.CandidatesChanged,

            // Positions can overtake each other faster than a policy decides, so the order matters only once the call has returned.
            _ when IsRunning => Obsolescence.None,

            // A call that fails or times out also has this verdict.
            RequireApproval when IsReordered(usual) => Obsolescence.Reordered,
            RequireApproval when SeesPendingLoad => Obsolescence.SawPendingLoad,
            RequireApproval when election.Request is not null && OthersHavePromoted(election, usual) => Obsolescence.MayHaveBeenCrowdedOut,

            // A promotion in any election can reorder equal candidates, which must not end the wait of all the others.
            Wait when IsReordered(usual) && IsOutranked(election, usual) => Obsolescence.Outranked,

            // Only a Promote() that counted the other calls as load outlasts their promotions, so that vacancies are filled in parallel.
            Promote when IsOutranked(election, usual) => Obsolescence.Outranked,
            Promote when !(promotesBest && SpreadsLoad) && IsReordered(usual) => Obsolescence.Reordered,

            // A call that must open no request is exempt, because its replacement could open one.
            Promote when promotesBest && !SpreadsLoad && !OpensNoRequest && OthersHavePromoted(election, usual) =>
                Obsolescence.MissedPromotions,
            Promote when promotesBest && YieldsToResponsive(state, election, tracker) => Obsolescence.BestIsStarved,

            _ => Obsolescence.None,
        };
    }

    private bool HasSameCandidates(IReadOnlyList<RankedCandidate> usual) =>
        usual.Count == Candidates.Length && usual.All(candidate => Candidates.Contains(candidate.Session));

    private bool IsReordered(IReadOnlyList<RankedCandidate> usual) =>
        !Candidates.SequenceEqual(usual.Select(candidate => candidate.Session));

    /// <summary>Whether the offered order is wrong even if every tie of priority and position is broken in its favor.</summary>
    private bool IsOutranked(ElectionState election, IReadOnlyList<RankedCandidate> usual)
    {
        var ranked = usual
            .OrderByDescending(candidate => (candidate.Priority, candidate.Position))
            .ThenBy(candidate => Offered.IndexOf(candidate.Session));
        var ordered = PromotionRules.InOrder(election, new Ranking([.. ranked], []));
        return !Offered.SequenceEqual(ordered.Select(candidate => candidate.Session));
    }

    /// <summary>
    /// Whether overlapping calls have promoted since this one started, and some candidates are equal. That counts as a change of their
    /// order, even if the promotions together restore it. It never affects a request that has approvals.
    /// </summary>
    private bool OthersHavePromoted(ElectionState election, IReadOnlyList<RankedCandidate> usual) =>
        EarlierPromotions < Load.Promotions
        && election.Request is not { Approvals.Count: > 0 }
        && usual.DistinctBy(candidate => (candidate.Priority, candidate.Position)).Count() < usual.Count;

    /// <summary>Whether the first offered candidate is starved, and the one that is best now is not.</summary>
    private bool YieldsToResponsive(ClusterState state, ElectionState election, ICandidateTracker tracker) =>
        tracker.IsStarved(Offered[0]) && !PromotionRules.InOrder(election, Ranking.Of(state, election, tracker))[0].IsStarved;
}
