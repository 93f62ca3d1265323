using System.Collections.Immutable;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>A call of a custom policy, together with its inputs. Decides which changes of the inputs make the verdict obsolete.</summary>
internal sealed record PolicyEvaluation(long Id, string Election, long Term, int PolicyRevision, ImmutableArray<SessionId> Candidates)
{
    /// <summary>The order for this call. <c>Promote()</c> means the first, which may be the only one that the policy checks.</summary>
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
    public PromotionVerdict? Verdict { get; init; }

    public bool IsRunning { get; init; } = true;

    /// <summary>Whether a verdict that would open a promotion request counts as another <c>Wait</c>.</summary>
    public bool OpensNoRequest { get; init; }

    /// <summary>Whether to wait for this call or use its verdict, instead of calling the policy again.</summary>
    public bool IsAbout(ElectionState election, IReadOnlyList<RankedCandidate> candidates)
    {
        if (Term != election.Term || PolicyRevision != election.PolicyRevision)
        {
            return false;
        }

        // Positions can overtake each other faster than a policy decides, so the order matters only once the call has returned.
        if (IsRunning)
        {
            return candidates.Count == Candidates.Length && candidates.All(candidate => Candidates.Contains(candidate.Session));
        }

        return Verdict switch
        {
            // The next coordinator could not reproduce the load of pending calls, and another reason would void the approvals.
            { Kind: PromotionVerdictKind.RequireApproval } => HasOrder(candidates) && !SeesPendingLoad,
            { Kind: PromotionVerdictKind.Wait } => HasOrder(candidates) || DiffersOnlyInTies(election, candidates),
            { Member: null } when SpreadsLoad => DiffersOnlyInTies(election, candidates),

            // This call did not count the others as load, so their promotions void it. A call that must open no request is exempt,
            // because its replacement could open one.
            { Member: null } when !OpensNoRequest && MayHaveBeenReordered(election, candidates) => false,
            _ => HasOrder(candidates) && DiffersOnlyInTies(election, candidates),
        };
    }

    /// <summary>
    /// Concurrent promotions count as a change of order among equal candidates, even if together they restore it. They never affect a
    /// request that has approvals.
    /// </summary>
    public bool MayHaveBeenReordered(ElectionState election, IReadOnlyList<RankedCandidate> candidates) =>
        EarlierPromotions < Load.Promotions
        && election.Request is not { Approvals.Count: > 0 }
        && candidates.DistinctBy(candidate => (candidate.Priority, candidate.Position)).Count() < candidates.Count;

    /// <summary>A promotion in any election can reorder equal candidates, which must not void the verdicts of all the others.</summary>
    private bool DiffersOnlyInTies(ElectionState election, IReadOnlyList<RankedCandidate> candidates)
    {
        var ranked = candidates
            .OrderByDescending(candidate => (candidate.Priority, candidate.Position))
            .ThenBy(candidate => Offered.IndexOf(candidate.Session));
        var ordered = PromotionRules.InOrder(election, new Ranking([.. ranked], []));
        return Offered.SequenceEqual(ordered.Select(candidate => candidate.Session));
    }

    private bool HasOrder(IEnumerable<RankedCandidate> candidates) =>
        Candidates.SequenceEqual(candidates.Select(candidate => candidate.Session));
}
