using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>How the coordinator times and carries out the rule of <see cref="ApprovalBasisTests"/>. A lease lasts 2 s.</summary>
public sealed class RequestRevisionTests
{
    [Fact]
    public void A_late_candidate_keeps_its_approval_but_is_not_promoted_until_it_responds_by_rule_8()
    {
        var coordinator = Crashed(Approved(2));
        coordinator.Execute(Approve("ann"));
        KeepLate(coordinator, "b", 250, 2_000);
        coordinator.Receive("c", new SessionMessage.CommandRequest(Approve("bob")));
        KeepLate(coordinator, "b", 2_250, 4_000);
        Assert.Equal(OperatorOutcome.NotEligible, coordinator.Log.ResultOf("bob approves").Outcome);

        coordinator.Until(10_000);
        coordinator.Execute(Approve("cyd"));
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_candidate_that_is_late_for_more_than_two_leases_is_replaced()
    {
        // Lateness begins half a lease after the last acknowledgement.
        var coordinator = Crashed(Approved());
        KeepLate(coordinator, "b", 250, 5_000);
        Assert.Equal(1, coordinator.Log.Request.Revision);

        KeepLate(coordinator, "b", 5_250, 5_500);
        Assert.Equal((2, Id("c")), (coordinator.Log.Request.Revision, coordinator.Log.Request.Candidate));
    }

    [Theory]
    [InlineData("b")]
    [InlineData("c")]
    public void Brief_lateness_does_not_invoke_a_custom_policy_again(string late)
    {
        var coordinator = Crashed(new PromotionPolicy("own"));
        var evaluation = coordinator.Take<CoordinatorOutput.EvaluatePolicy>()!;
        coordinator.Coordinator.PolicyEvaluated(evaluation.Id, PromotionVerdict.RequireApproval("ask"), coordinator.Now);
        coordinator.CommitAll();

        KeepLate(coordinator, late, 250, 3_000);
        coordinator.Until(8_000);

        Assert.Null(coordinator.Take<CoordinatorOutput.EvaluatePolicy>());
        Assert.True(coordinator.Execute(Approve("ann")).Done);
    }

    [Theory]
    [InlineData(3_000, 1, "b")]
    [InlineData(6_000, 2, "c")]
    public void A_candidate_that_trails_is_replaced_only_if_its_lag_exceeds_two_leases(int lagMs, int revision, string proposed)
    {
        var coordinator = Crashed(Approved());
        for (var at = 250; at <= 60_000; at += 250)
        {
            coordinator.Receive("b", new SessionMessage.Position("e", at));
            coordinator.Receive("c", new SessionMessage.Position("e", at + lagMs));
            coordinator.Until(at);
        }

        Assert.Equal((revision, Id(proposed)), (coordinator.Log.Request.Revision, coordinator.Log.Request.Candidate));
    }

    [Theory]
    [InlineData(VacancyCause.ServiceFailed, 0, 1, "b")]
    [InlineData(VacancyCause.Resigned, 0, 1, "b")]
    [InlineData(VacancyCause.Operator, 0, 1, "b")]
    [InlineData(VacancyCause.ServiceFailed, 7, 2, "a")]
    public void After_its_quarantine_the_preferred_old_leader_is_proposed_only_if_it_is_ahead(
        VacancyCause cause, long position, int revision, string promoted)
    {
        var coordinator = Quarantined(cause);
        coordinator.Receive("a", new SessionMessage.Position("e", position));
        coordinator.Until(20_000);
        Assert.Empty(coordinator.Log.Election.Quarantined);

        coordinator.Execute(Approve("ann") with { Revision = revision });

        Assert.Equal(Id(promoted), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void The_failed_leader_is_proposed_only_while_there_is_no_alternative()
    {
        var coordinator = Quarantined(VacancyCause.ServiceFailed).Until(6_000);
        coordinator.Execute(new OperatorCommand.DrainMember("b", Operator("ann", "1")));
        Assert.Equal(Id("c"), coordinator.Until(7_000).Log.Request.Candidate);

        coordinator.Execute(new OperatorCommand.DrainMember("c", Operator("ann", "2")));
        Assert.Equal(Id("a"), coordinator.Until(8_000).Log.Request.Candidate);

        coordinator.Execute(new OperatorCommand.UndrainMember("b", Operator("ann", "3")));
        Assert.Equal(Id("b"), coordinator.Until(9_000).Log.Request.Candidate);
    }

    [Fact]
    public void An_approval_of_an_unlisted_session_is_stale_and_revises_the_request()
    {
        var coordinator = Crashed(Approved(2) with { ApproveReturn = true });
        coordinator.Execute(Approve("ann"));
        RestartOldLeader(coordinator);
        coordinator.Until(1_000);
        var unseen = Approve("bob") with { Candidate = "a" };
        Assert.Equal(OperatorOutcome.Stale, coordinator.Execute(unseen with { DryRun = true }).Outcome);
        Assert.Single(coordinator.Log.Request.Approvals);

        Assert.Equal(OperatorOutcome.Stale, coordinator.Execute(unseen).Outcome);
        Assert.Equal(
            new LapsedApproval("ann", "an operator chose a#2, which the evidence did not list"),
            Assert.Single(coordinator.Log.Request.Evidence.VoidedApprovals!));

        coordinator.Until(5_000);
        coordinator.Execute(Approve("cyd") with { Candidate = "a", Revision = 2 });
        coordinator.Execute(Approve("dan") with { Candidate = "a", Revision = 2 });
        Assert.Equal(Id("a", 2), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_lowered_policy_does_not_promote_an_unlisted_session_by_an_earlier_approval()
    {
        var log = Vacant(Approved(2)).Open("b", "b").Approve("c", "ann").Under(Approved(), "lowered");

        CoordinatorHarness.Settled(log).Until(2_000);

        Assert.Equal((true, 2), (log.Election.IsVacant, log.Request.Revision));
    }

    /// <summary>The leader a, which has the highest priority, is quarantined for 5 s, and a request proposes b.</summary>
    private static CoordinatorHarness Quarantined(VacancyCause cause)
    {
        var log = LedByA(Approved()).Apply(
            new Command.Register(Id("a"), [new Registration("e", 9, PromotionPolicy.Automatic)]),
            new Command.Vacate("e", 1, cause, null, 5_000));
        return CoordinatorHarness.Settled(log).Until(1_000);
    }

    /// <summary>The member keeps its session by renewing, but acknowledges no confirmation.</summary>
    private static void KeepLate(CoordinatorHarness coordinator, string member, int fromMs, int untilMs)
    {
        for (var at = fromMs; at <= untilMs; at += 250)
        {
            coordinator.At(at).Receive(member, new SessionMessage.Renew(1, 0, null, false, false));
            coordinator.Renew(member == "b" ? "c" : "b");
            coordinator.Coordinator.Tick(coordinator.Now);
            coordinator.CommitAll();
        }
    }
}
