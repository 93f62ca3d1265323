using Failover.Coordination.Vacancies;
using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>The lifecycle of a promotion request at the coordinator.</summary>
public sealed class RequestTests
{
    [Fact]
    public void A_rejected_candidate_has_the_reason_in_its_row()
    {
        var coordinator = Crashed(Approved());
        coordinator.Execute(new OperatorCommand.Reject("e", 1, 1, Operator("ann", "k", "it is being repaired")));
        coordinator.At(300).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();

        var report = coordinator.Log.Request.Evidence.Candidates.First(candidate => candidate.Member == "b");
        Assert.Equal((1, "rejected by ann: it is being repaired"), (report.Rank, report.Excluded));
    }

    [Fact]
    public void A_material_change_causes_a_revision_only_after_the_delay()
    {
        var coordinator = Crashed(Approved());
        coordinator.At(100).Renew("b", unfit: "disk");
        coordinator.CommitAll();
        Assert.Equal(1, coordinator.Log.Request.Revision);

        coordinator.At(349).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Proposed());
        coordinator.At(350).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        Assert.Equal((2, Id("c")), (coordinator.Log.Request.Revision, coordinator.Log.Request.Candidate));
    }

    [Fact]
    public void An_approval_does_not_revise_the_other_requests_but_a_better_position_does()
    {
        var log = LedByA(Approved());
        foreach (var member in new[] { "a", "b", "c" })
        {
            log.Apply(new Command.Register(Id(member), [new Registration("other", 0, Approved())]));
        }

        var coordinator = CoordinatorHarness.Settled(log.Lead("a", election: "other"));
        coordinator.Crash("a");
        var other = log.State.Elections["other"].Request!;
        Assert.True(coordinator.Execute(new OperatorCommand.Approve("other", other.Number, 1, "b", false, Operator("ann", "k"))).Done);
        coordinator.Until(900);
        Assert.Equal((1, Id("b")), (log.Request.Revision, log.Request.Candidate));

        coordinator.Receive("c", new SessionMessage.Position("e", 7));
        coordinator.Until(5_900);
        Assert.Equal((2, Id("c")), (log.Request.Revision, log.Request.Candidate));
    }

    [Fact]
    public void An_immaterial_change_causes_no_revision()
    {
        var coordinator = Crashed(Approved());
        coordinator.Receive("b", new SessionMessage.Position("e", 7));
        coordinator.Until(5_000);
        coordinator.ReportProbes("a", Reachability.Refuses);
        coordinator.Until(9_000);

        Assert.Equal(1, coordinator.Log.Request.Revision);
    }

    [Fact]
    public void A_reason_in_an_earlier_releases_wording_is_the_same_basis_for_an_approval()
    {
        const string Why = "its policy chose c, which cannot be promoted: ";
        var request = Crashed(Approved()).Log.Request;
        var current = new ApprovalBasis(Id("b"), $"{Why}it is unhealthy: disk", request.Evidence, ApprovalsNeeded: 1);

        Assert.Equal(RevisionCause.None, current.CompareWith(request with { Why = $"{Why}it reports itself unfit: disk" }));
        Assert.Equal(RevisionCause.Why, current.CompareWith(request with { Why = $"{Why}it reports itself unfit: memory" }));
    }

    [Fact]
    public void Changing_the_required_approvals_causes_a_revision()
    {
        var coordinator = Crashed(Approved());
        coordinator.Execute(new OperatorCommand.SetPolicy("e", Approved(2), Operator("root", "two")));
        coordinator.Until(500);

        Assert.Equal((2, 2), (coordinator.Log.Request.Revision, coordinator.Log.Request.ApprovalsNeeded));
    }

    [Fact]
    public void A_request_without_an_eligible_candidate_stays_open_and_reports_that()
    {
        var coordinator = Crashed(Approved());
        coordinator.Renew("b", unfit: "disk");
        coordinator.Renew("c", unfit: "disk");
        coordinator.At(250).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        Assert.Equal((2, null, "no candidate is eligible"), (coordinator.Log.Request.Revision, coordinator.Log.Request.Candidate, coordinator.Log.Request.Why));

        var result = coordinator.Execute(new OperatorCommand.Approve("e", 1, 2, null, false, Operator("ann", "k")));
        Assert.Equal((OperatorOutcome.Conflict, "candidate"), (result.Outcome, result.Field));
    }

    [Fact]
    public void The_old_leader_is_reinstated_before_an_operator_decides()
    {
        var coordinator = Crashed(Approved(2));
        coordinator.Execute(Approve("ann"));
        RestartOldLeader(coordinator);

        Assert.Equal((Id("a", 2), null), (coordinator.Log.Election.Leader, coordinator.Log.Election.Request));
        var late = coordinator.Execute(new OperatorCommand.Approve("e", 1, 1, null, false, Operator("bob", "late")));
        Assert.Equal(OperatorOutcome.Conflict, late.Outcome);
        Assert.Contains("promoted a#2; e is now: a leads in term 2", late.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_old_leader_is_an_ordinary_candidate_if_reinstatement_needs_approval()
    {
        var coordinator = Crashed(Approved() with { ApproveReturn = true });
        RestartOldLeader(coordinator);
        coordinator.Until(1_000);

        Assert.True(coordinator.Log.Election.IsVacant);
        Assert.Contains(coordinator.Log.Request.Evidence.Candidates, report => report is { Member: "a", Rank: not null });
    }

    [Fact]
    public void A_rejection_proposes_the_next_candidate_until_none_is_left()
    {
        var coordinator = Crashed(Approved());
        Assert.True(coordinator.Execute(new OperatorCommand.Reject("e", 1, 1, Operator("ann", "1"))).Done);
        Assert.Equal((2L, Id("c")), (coordinator.Log.Request.Number, coordinator.Log.Request.Candidate));

        coordinator.Execute(new OperatorCommand.Reject("e", 2, 1, Operator("ann", "2")));
        coordinator.Until(3_000);
        Assert.Null(coordinator.Log.Election.Request);
        Assert.Contains("every eligible candidate was rejected or timed out", Explain(coordinator).Summary, StringComparison.Ordinal);

        Assert.True(coordinator.Execute(new OperatorCommand.PromoteMember("e", 1, "b", false, Operator("ann", "3"))).Done);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void An_approval_waits_for_members_that_have_not_yet_connected_to_a_new_coordinator()
    {
        var coordinator = new CoordinatorHarness(WithOpenRequest(Approved()));
        coordinator.Become();
        coordinator.SendHello("c");
        coordinator.Renew("c");
        coordinator.Renew("c");
        coordinator.Receive("c", new SessionMessage.CommandRequest(Approve("ann")));
        coordinator.CommitAll();
        Assert.Empty(coordinator.SentTo<SessionMessage.CommandResponse>("c"));

        coordinator.SendHello("b");
        coordinator.Renew("b");
        coordinator.Renew("b");
        coordinator.CommitAll();
        Assert.True(Assert.Single(coordinator.SentTo<SessionMessage.CommandResponse>("c")).Result.Done);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_approval_waits_for_a_candidate_that_reconnects(bool isDryRun)
    {
        var coordinator = Crashed(Approved()).At(300);
        coordinator.SendHello("b");
        coordinator.Receive("c", new SessionMessage.CommandRequest(Approve("ann") with { DryRun = isDryRun }));
        coordinator.CommitAll();
        Assert.Empty(coordinator.SentTo<SessionMessage.CommandResponse>("c"));

        coordinator.Renew("b");
        coordinator.Renew("b");
        coordinator.CommitAll();
        Assert.True(Assert.Single(coordinator.SentTo<SessionMessage.CommandResponse>("c")).Result.Done);
    }

    [Fact]
    public void An_approval_stops_waiting_for_a_member_that_does_not_connect()
    {
        var coordinator = new CoordinatorHarness(WithOpenRequest(Approved()));
        coordinator.Become();
        coordinator.SendHello("c");
        coordinator.Renew("c");
        coordinator.Renew("c");
        coordinator.Receive("c", new SessionMessage.CommandRequest(Approve("ann")));
        coordinator.At(1_000).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();

        var result = Assert.Single(coordinator.SentTo<SessionMessage.CommandResponse>("c")).Result;
        Assert.Equal((OperatorOutcome.NotEligible, "b cannot lead e: it is not connected to the coordinator"), (result.Outcome, result.Message));
    }

    [Fact]
    public void A_policy_that_becomes_automatic_fills_the_vacancy_at_once()
    {
        var coordinator = Crashed(Approved());
        coordinator.Execute(new OperatorCommand.SetPolicy("e", PromotionPolicy.Automatic, Operator("root", "auto")));

        Assert.Equal((Id("b"), null), (coordinator.Log.Election.Leader, coordinator.Log.Election.Request));
    }

    [Fact]
    public void The_vacancy_is_filled_when_the_limit_window_expires()
    {
        var limited = new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 1, WindowMs = 3_000 };
        var log = ThreeCandidates().Under(limited).Lead("c");
        log.Apply(new Command.Vacate("e", 1, VacancyCause.HandedOver, null, 0)).Lead("a");
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.Crash("a");
        Assert.Equal("there were 1 automatic promotions within 3 s", coordinator.Log.Request.Why);

        coordinator.Until(2_999);
        Assert.True(coordinator.Log.Election.IsVacant);
        coordinator.Until(3_000);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Theory]
    [InlineData(1, "hand over, or promote by force to depose it if it does not release")]
    [InlineData(2, "make it resign, and have 2 operators approve the request that opens")]
    public void A_promotion_over_a_leader_advises_only_what_the_policy_accepts(int approvals, string advice)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved(approvals)));

        var result = coordinator.Execute(new OperatorCommand.PromoteMember("e", 1, "b", false, Operator("ann", "promote")));

        Assert.Equal($"a leads e in term 1; {advice}", result.Message);
    }

    [Fact]
    public void The_first_leader_needs_a_request_if_the_policy_requires_it()
    {
        var coordinator = CoordinatorHarness.Settled(ThreeCandidates().Under(Approved() with { ApproveFirstLeader = true }));
        coordinator.Until(500);

        Assert.Equal(("the first leader needs approval", Reachability.Unknown), (coordinator.Log.Request.Why, coordinator.Log.Request.Evidence.OldLeaderAddress));
        Assert.Null(coordinator.Log.Request.Evidence.OldLeader);
        Assert.True(coordinator.Execute(new OperatorCommand.Approve("e", 1, 1, "c", false, Operator("ann", "k"))).Done);
        Assert.Equal(Id("c"), coordinator.Log.Election.Leader);
    }
}
