using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

/// <summary>Which promotions the state machine accepts without an operator (invariant <em>approval</em>).</summary>
public sealed class PolicyTests
{
    private static readonly PromotionPolicy Limited = new() { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 2 };

    private static readonly PromotionPolicy Zoned = new() { Name = PromotionPolicy.WithinLimitsName, WithinLabel = "zone" };

    [Fact]
    public void The_automatic_policy_needs_no_approval() => Assert.Equal(2, Vacant(PromotionPolicy.Automatic).Lead("b").Term());

    [Fact]
    public void The_operator_approved_policy_needs_an_approval() =>
        Refused(Vacant(Approved()), "b", "every change of leader needs approval");

    [Fact]
    public void A_late_promotion_does_not_bypass_a_changed_policy()
    {
        Refused(Vacant(PromotionPolicy.Automatic).Under(Approved(), "late"), "b", "every change of leader needs approval");
        Refused(Vacant(new PromotionPolicy { Name = "own" }), "b", "the policy 'own' has not allowed it");
    }

    [Fact]
    public void A_custom_verdict_applies_only_to_its_policy_revision()
    {
        var log = Vacant(new PromotionPolicy { Name = "own" });
        var allowed = log.Election.PolicyRevision;
        log.Under(new PromotionPolicy { Name = "own", Approvals = 2 }, "later");

        log.ApplyIgnored(new Command.Promote("e", 1, Id("b"), allowed));
        log.Apply(new Command.Promote("e", 1, Id("b"), log.Election.PolicyRevision));
        Assert.Equal(Id("b"), log.Election.Leader);
    }

    [Fact]
    public void A_custom_verdict_does_not_apply_under_a_built_in_policy()
    {
        var log = Vacant(Approved());
        log.ApplyIgnored(new Command.Promote("e", 1, Id("b"), log.Election.PolicyRevision));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_first_leader_needs_approval_if_the_policy_requires_it(bool needed)
    {
        var log = ThreeCandidates().Under(Approved() with { ApproveFirstLeader = needed });
        log.Apply(new Command.Promote("e", 0, Id("b")));

        Assert.Equal(needed, log.Election.IsVacant);
    }

    [Theory]
    [InlineData(VacancyCause.CrashConfirmed, true)]
    [InlineData(VacancyCause.LeaseExpired, true)]
    [InlineData(VacancyCause.Goodbye, true)]
    [InlineData(VacancyCause.Operator, false)]
    [InlineData(VacancyCause.Unhealthy, false)]
    public void The_last_leader_is_reinstated_after_an_unplanned_vacancy(VacancyCause cause, bool free)
    {
        var log = Vacant(Approved(), cause);
        Return(log);

        Assert.Equal(!free, log.Apply(new Command.Promote("e", 1, Id("a", 2))).Election.IsVacant);
    }

    [Theory]
    [InlineData(VacancyCause.Resigned)]
    [InlineData(VacancyCause.ServiceFailed)]
    [InlineData(VacancyCause.HandedOver)]
    public void A_leader_that_resigned_is_not_reinstated(VacancyCause cause)
    {
        var log = LedByA(Approved()).Apply(new Command.Vacate("e", 1, cause, null, 0));
        Refused(log, "a", "every change of leader needs approval");
    }

    [Fact]
    public void Reinstatement_may_require_approval()
    {
        var log = Vacant(Approved() with { ApproveReturn = true });
        Return(log);
        log.ApplyIgnored(new Command.Promote("e", 1, Id("a", 2)));
    }

    [Fact]
    public void A_deposed_leader_is_not_reinstated_however_its_session_ended()
    {
        var log = LedByA(Approved()).Apply(new Command.Depose(Id("a"), "e", Operator("ann", "d")));
        Return(log);

        Assert.Equal(VacancyCause.Operator, log.Election.Cause);
        log.ApplyIgnored(new Command.Promote("e", 1, Id("a", 2)));
    }

    [Fact]
    public void A_leader_that_crashed_during_a_requested_resignation_is_not_reinstated()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, null, Operator("ann", "r")) { ResignationMs = 500 });
        log.Apply(new Command.CloseSession(Id("a"), VacancyCause.CrashConfirmed, "gone"));
        Assert.Equal((VacancyCause.Operator, OperatorOutcome.Done), (log.Election.Cause, log.ResultOf("r").Outcome));
        Assert.Equal(500, log.Election.Quarantined["a"].DurationMs);

        Return(log);
        log.Apply(new Command.LiftQuarantine("e", "a", 1));
        log.ApplyIgnored(new Command.Promote("e", 1, Id("a", 2)));
    }

    [Fact]
    public void A_rejected_candidate_is_not_reinstated()
    {
        var log = Vacant(Approved());
        Return(log);
        log.Apply(new Command.OpenRequest("e", 1, log.Election.PolicyRevision, Id("a", 2), "asked", EvidenceOf("b")), new Command.RejectRequest("e", 1, 1, Operator("ann", "k")));

        log.ApplyIgnored(new Command.Promote("e", 1, Id("a", 2)));
    }

    [Fact]
    public void Within_limits_counts_automatic_promotions_up_to_the_limit()
    {
        var log = ThreeCandidates().Under(Limited).Lead("a");
        Assert.Empty(log.Election.RecentTerms);
        Change(log, "b");
        Change(log, "c");
        Assert.Equal([2L, 3L], log.Election.RecentTerms);

        Refused(Vacate(log), "b", "there were 2 automatic promotions within 10 min");
        log.Apply(new Command.ForgetPromotion("e", 2));
        log.Lead("b");
        Assert.Equal([3L, 4L], log.Election.RecentTerms);
        log.ApplyIgnored(new Command.ForgetPromotion("e", 2));
    }

    [Fact]
    public void Within_limits_does_not_count_operator_decisions()
    {
        var log = ThreeCandidates().Under(Limited).Lead("a");
        Vacate(log).Apply(new Command.PromoteByOperator("e", 1, Id("b"), false, Operator("ann", "k")));
        Assert.Empty(log.Election.RecentTerms);

        log.Apply(new Command.BeginHandOver("e", 2, "c", Operator("ann", "h")));
        Vacate(log).Lead("c");
        Assert.Empty(log.Election.RecentTerms);
    }

    [Fact]
    public void Within_limits_counts_a_reinstatement()
    {
        var log = ThreeCandidates().Lead("a").Under(Limited with { MostPromotions = 1 });
        log.Apply(new Command.CloseSession(Id("a"), VacancyCause.CrashConfirmed, "gone"));
        Return(log);
        log.Lead("a", 2);
        log.Apply(new Command.CloseSession(Id("a", 2), VacancyCause.CrashConfirmed, "gone"));
        Return(log, 3);

        log.ApplyIgnored(new Command.Promote("e", 2, Id("a", 3)));
    }

    [Fact]
    public void A_policy_change_resets_the_count()
    {
        var log = ThreeCandidates().Under(Limited).Lead("a");
        Change(log, "b");
        log.Under(Limited with { MostPromotions = 3 }, "more");

        Assert.Empty(log.Election.RecentTerms);
        Assert.Equal(3, log.Election.PolicyRevision);
    }

    [Fact]
    public void Within_limits_a_rejected_candidate_is_not_promoted_when_the_window_allows_it_again()
    {
        var log = ThreeCandidates().Under(Limited with { MostPromotions = 1 }).Lead("a");
        Change(log, "b");
        Vacate(log).Open("c", "c").Apply(new Command.RejectRequest("e", 1, 1, Operator("ann", "k")), new Command.ForgetPromotion("e", 2));

        Refused(log, "c", "it was passed over before (rejected by ann: checked the store)");
        log.Lead("a");
    }

    [Theory]
    [InlineData("1", "1", null)]
    [InlineData("1", "2", "b is in zone '2', the last leader was in '1'")]
    [InlineData("1", null, "b is in zone '(none)', the last leader was in '1'")]
    [InlineData(null, null, "b is in zone '(none)', the last leader was in '(none)'")]
    public void Within_limits_a_change_stays_within_its_label(string? before, string? after, string? rejection)
    {
        var log = new StateBuilder();
        Open(log, "a", before);
        Open(log, "b", after);
        log.Lead("a").Under(Zoned).Apply(new Command.CloseSession(Id("a"), VacancyCause.CrashConfirmed, "gone"));

        if (rejection is null)
        {
            log.Lead("b");
        }
        else
        {
            Refused(log, "b", rejection);
        }
    }

    [Fact]
    public void An_operator_handover_approves_only_its_target()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, "b", Operator("ann", "h")));
        Vacate(log).ApplyIgnored(new Command.Promote("e", 1, Id("c")));
        log.Lead("b");
        Assert.Equal(OperatorOutcome.Done, log.ResultOf("h").Outcome);
    }

    [Fact]
    public void An_operator_handover_without_a_target_does_not_approve_the_old_leader()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, null, Operator("ann", "h")));
        Vacate(log).ApplyIgnored(new Command.Promote("e", 1, Id("a")));
        log.Lead("c");
    }

    [Fact]
    public void An_application_handover_is_not_an_approval()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, "b", new OperatorNote("app", null, "h", OperatorNote.Application)));
        Refused(Vacate(log), "b", "every change of leader needs approval");
    }

    [Fact]
    public void A_handover_is_not_an_approval_if_two_are_required()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, "b", Operator("ann", "h"))).Under(Approved(2), "two");
        Refused(Vacate(log), "b", "every change of leader needs approval");
    }

    [Fact]
    public void A_resignation_is_not_an_approval()
    {
        var log = LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, null, Operator("ann", "r")) { ResignationMs = 500 });
        Vacate(log);

        Assert.Null(log.Election.HandOver);
        Assert.Equal(OperatorOutcome.Done, log.ResultOf("r").Outcome);
        Refused(log, "b", "every change of leader needs approval");
    }

    [Fact]
    public void A_policy_change_produces_a_result_an_audit_record_and_an_event()
    {
        var log = ThreeCandidates().Under(Approved(2));

        Assert.Equal("e is now operator-approved (2 approvals)", log.ResultOf("policy").Message);
        Assert.Equal(("policy-set", "root", "from automatic to operator-approved (2 approvals)"), (log.State.Audit.Records[^1].Verb, log.State.Audit.Records[^1].Actor, log.State.Audit.Records[^1].Detail));
        Assert.Equal(Approved(2), Assert.Single(log.Events.OfType<ClusterEvent.PolicySet>()).Policy);
        log.ApplyIgnored(new Command.ChangePolicy("none", Approved(), Operator("root", "k")));
        Assert.Equal(OperatorOutcome.NotFound, log.ResultOf("k").Outcome);
    }

    private static StateBuilder Vacate(StateBuilder log) => log.Apply(new Command.Vacate("e", log.Term(), VacancyCause.HandedOver, null, 0));

    private static void Change(StateBuilder log, string member) => Vacate(log).Lead(member);

    private static void Return(StateBuilder log, long incarnation = 2) =>
        log.Apply(new Command.OpenSession(Session("a", incarnation)), new Command.Register(Id("a", incarnation), [new Registration("e", 0, PromotionPolicy.Automatic)]));

    private static void Refused(StateBuilder log, string member, string reason) =>
        Assert.Equal(reason, log.ApplyIgnored(new Command.Promote("e", log.Term(), Id(member))));

    private static void Open(StateBuilder log, string member, string? zone)
    {
        var labels = zone is null ? new Dictionary<string, string>() : new Dictionary<string, string> { ["zone"] = zone };
        log.Apply(new Command.OpenSession(Session(member) with { Labels = labels }), new Command.Register(Id(member), [new Registration("e", 0, PromotionPolicy.Automatic)]));
    }
}
