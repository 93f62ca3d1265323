using Failover.Coordination.Vacancies;
using Failover.Promotion;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>Why a verdict is obsolete. The leader a has crashed, and the policy was given the equal candidates b and c.</summary>
public sealed class PolicyEvaluationTests
{
    private static readonly PromotionVerdict Best = PromotionVerdict.Promote();
    private static readonly PromotionVerdict Named = PromotionVerdict.Promote("b");
    private static readonly PromotionVerdict Approval = PromotionVerdict.RequireApproval("check");
    private static readonly PromotionVerdict Wait = PromotionVerdict.Wait("it lags");

    private readonly StateBuilder _log = Vacant(new PromotionPolicy { Name = "own", Approvals = 2 });
    private readonly FakeCandidateTracker _tracker = new();
    private readonly PendingLoad _load = new();

    [Fact]
    public void Another_term_policy_or_set_of_candidates_voids_even_a_running_call()
    {
        Assert.Equal(Obsolescence.None, Check(Running()));
        Assert.Equal(Obsolescence.OtherVacancy, Check(Running() with { Term = _log.Election.Term - 1 }));
        Assert.Equal(Obsolescence.PolicyChanged, Check(Running() with { PolicyRevision = _log.Election.PolicyRevision - 1 }));

        _tracker.Reasons["c"] = IneligibilityReason.NotConnected;
        Assert.Equal(Obsolescence.CandidatesChanged, Check(Running()));
    }

    [Fact]
    public void A_higher_position_voids_every_verdict_but_no_running_call()
    {
        _tracker.Positions["c"] = 1;

        Assert.Equal(Obsolescence.None, Check(Running()));
        Assert.Equal(Obsolescence.Reordered, Check(Returned(Approval)));
        Assert.Equal(Obsolescence.Outranked, Check(Returned(Wait)));
        Assert.Equal(Obsolescence.Outranked, Check(Returned(Named)));
        Assert.Equal(Obsolescence.Outranked, Check(Returned(Best) with { SpreadsLoad = true }));
    }

    [Fact]
    public void Only_a_wait_and_a_promotion_that_spreads_the_load_outlast_a_change_of_load()
    {
        _tracker.Leaderships["b"] = 1;

        Assert.Equal(Obsolescence.None, Check(Returned(Wait)));
        Assert.Equal(Obsolescence.None, Check(Returned(Best) with { SpreadsLoad = true }));
        Assert.Equal(Obsolescence.Reordered, Check(Returned(Best)));
        Assert.Equal(Obsolescence.Reordered, Check(Returned(Named) with { SpreadsLoad = true }));
        Assert.Equal(Obsolescence.Reordered, Check(Returned(Approval)));
    }

    [Fact]
    public void Pending_load_voids_only_a_verdict_that_requires_approval()
    {
        var call = Returned(Approval) with { SpreadsLoad = true, SeesPendingLoad = true };

        Assert.Equal(Obsolescence.SawPendingLoad, Check(call));
        Assert.Equal(Obsolescence.None, Check(call with { Verdict = Wait }));
        Assert.Equal(Obsolescence.None, Check(call with { Verdict = Best }));
    }

    [Fact]
    public void Concurrent_promotions_cause_a_retry_only_while_a_request_is_open_without_approvals()
    {
        _load.Promotions = 2;
        Assert.Equal(Obsolescence.None, Check(Returned(Approval)));

        _log.Open("b", "b", "c");
        Assert.Equal(Obsolescence.MayHaveBeenCrowdedOut, Check(Returned(Approval)));

        _log.Approve("b", "ann");
        Assert.Equal(Obsolescence.None, Check(Returned(Approval)));
    }

    [Fact]
    public void Concurrent_promotions_void_a_promotion_of_the_best_of_equal_candidates_that_did_not_count_them()
    {
        _load.Promotions = 2;

        Assert.Equal(Obsolescence.MissedPromotions, Check(Returned(Best)));
        Assert.Equal(Obsolescence.None, Check(Returned(Best) with { EarlierPromotions = 2 }));
        Assert.Equal(Obsolescence.None, Check(Returned(Best) with { SpreadsLoad = true }));
        Assert.Equal(Obsolescence.None, Check(Returned(Best) with { OpensNoRequest = true }));
        Assert.Equal(Obsolescence.None, Check(Returned(Named)));

        _tracker.Positions["b"] = 1;
        Assert.Equal(Obsolescence.None, Check(Returned(Best)));
    }

    [Fact]
    public void Starvation_voids_only_a_promotion_of_the_best_candidate_while_another_is_responsive()
    {
        _tracker.Starved.Add("b");
        Assert.Equal(Obsolescence.BestIsStarved, Check(Returned(Best)));
        Assert.All([Named, Approval, Wait], verdict => Assert.Equal(Obsolescence.None, Check(Returned(verdict))));

        _tracker.Starved.Add("c");
        Assert.Equal(Obsolescence.None, Check(Returned(Best)));
    }

    private PolicyEvaluation Running() =>
        new(1, "e", _log.Election.Term, _log.Election.PolicyRevision, [Id("b"), Id("c")]) { Offered = [Id("b"), Id("c")], Load = _load };

    private PolicyEvaluation Returned(PromotionVerdict verdict) => Running() with { Verdict = verdict, IsRunning = false };

    private Obsolescence Check(PolicyEvaluation evaluation)
    {
        var usual = Ranking.Of(_log.State, _log.Election, _tracker, ignoresStarvation: true).Eligible;
        return evaluation.FindObsolescence(_log.State, _log.Election, usual, _tracker);
    }
}
