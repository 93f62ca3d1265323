using System.Collections.Immutable;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>A request to a custom policy, together with its inputs. The verdict is discarded if the inputs change.</summary>
internal sealed record PolicyEvaluation(long Id, long Term, int PolicyRevision, ImmutableArray<SessionId> Candidates)
{
    /// <summary>The channel of the member that evaluates the policy, or null if this member does.</summary>
    public Link? Evaluator { get; init; }

    /// <summary>The verdict, or null while it is pending.</summary>
    public PromotionVerdict? Verdict { get; init; }

    /// <summary>Whether the channel closed before the verdict arrived.</summary>
    public bool IsLost(LinkTable links) => Verdict is null && Evaluator is { } evaluator && !links.Has(evaluator);

    public bool IsAbout(ElectionState election, IReadOnlyList<RankedCandidate> candidates) =>
        Term == election.Term
        && PolicyRevision == election.PolicyRevision
        && Candidates.SequenceEqual(candidates.Select(candidate => candidate.Session));
}
