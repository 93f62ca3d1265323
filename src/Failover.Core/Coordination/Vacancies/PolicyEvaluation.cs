using System.Collections.Immutable;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>A request to a custom policy, together with its inputs. The verdict is discarded if the inputs change.</summary>
internal sealed record PolicyEvaluation(long Id, string Election, long Term, int PolicyRevision, ImmutableArray<SessionId> Candidates)
{
    /// <summary>The channel of the member that evaluates the policy, or null if this member does.</summary>
    public Link? Evaluator { get; init; }

    /// <summary>The verdict, or null while the first one is pending. A pending repeat keeps the preceding <c>Wait</c>.</summary>
    public PromotionVerdict? Verdict { get; init; }

    /// <summary>Whether a verdict that would open a promotion request counts as another <c>Wait</c>.</summary>
    public bool OpensNoRequest { get; init; }

    public bool IsAbout(ElectionState election, IReadOnlyList<RankedCandidate> candidates) =>
        Term == election.Term
        && PolicyRevision == election.PolicyRevision
        && (HasOrder(candidates) || (Verdict?.Kind == PromotionVerdictKind.Wait && DiffersOnlyInTies(candidates)));

    /// <summary>A promotion in any election can reorder equal candidates, which must not end the <c>Wait</c> of all the others.</summary>
    private bool DiffersOnlyInTies(IReadOnlyList<RankedCandidate> candidates) => HasOrder(candidates
        .OrderByDescending(candidate => (candidate.Priority, candidate.Position))
        .ThenBy(candidate => Candidates.IndexOf(candidate.Session)));

    private bool HasOrder(IEnumerable<RankedCandidate> candidates) =>
        Candidates.SequenceEqual(candidates.Select(candidate => candidate.Session));
}
