using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

public sealed class RequestTimeoutTests
{
    [Fact]
    public void A_request_is_escalated_once_and_stays_open()
    {
        var coordinator = Crashed(Approved() with { RequestTimeoutMs = 2_000 });
        coordinator.Until(1_999);
        Assert.False(coordinator.Log.Request.IsEscalated);

        coordinator.Until(10_000);
        Assert.True(coordinator.Log.Request.IsEscalated);
        Assert.Single(coordinator.Log.State.Audit.Records, record => record.Verb == "request-escalated");
        Assert.True(coordinator.Execute(Approve("ann")).Done);
    }

    [Fact]
    public void A_request_is_withdrawn_until_another_candidate_appears()
    {
        var coordinator = Crashed(Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Withdraw, ApproveReturn = true });
        coordinator.Until(4_000);
        Assert.Null(coordinator.Log.Election.Request);

        RestartOldLeader(coordinator);
        Assert.Equal((2L, Id("a", 2)), (coordinator.Log.Request.Number, coordinator.Log.Request.Candidate));
    }

    [Fact]
    public void A_timed_out_request_promotes_if_the_policy_allows_it()
    {
        var coordinator = Crashed(Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote });
        coordinator.Until(1_999);
        Assert.True(coordinator.Log.Election.IsVacant);

        coordinator.Until(2_000);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
        Assert.Null(coordinator.Log.State.Audit.Records[^1].Actor);
    }

    [Fact]
    public void A_candidate_that_appears_after_the_timeout_is_promoted_after_the_full_timeout_of_a_new_request()
    {
        var coordinator = Crashed(Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote });
        coordinator.Execute(new OperatorCommand.DrainMember("b", Operator("ann", "1")));
        coordinator.Execute(new OperatorCommand.DrainMember("c", Operator("ann", "2")));
        coordinator.Until(10_000);
        Assert.True(coordinator.Log.Request is { Number: 1, IsEscalated: true, Candidate: null });

        coordinator.Execute(new OperatorCommand.UndrainMember("b", Operator("ann", "3")));
        coordinator.Until(11_999);
        Assert.True(coordinator.Log.Request is { Number: 2, IsEscalated: false, Candidate.Member: "b" });

        coordinator.Until(12_000);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void The_request_timeout_restarts_after_a_policy_change()
    {
        var coordinator = Crashed(Approved());
        coordinator.Until(5_000);
        coordinator.Execute(new OperatorCommand.SetPolicy("e", Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote }, Operator("root", "k")));
        coordinator.Until(6_999);
        Assert.True(coordinator.Log.Election.IsVacant);

        coordinator.Until(7_000);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    /// <summary>See docs/design/coordinator.md.</summary>
    [Fact]
    public void The_request_timeout_does_not_start_for_an_uncommitted_policy()
    {
        var coordinator = Crashed(Approved());
        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.SetPolicy(
            "e", Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote }, Operator("root", "k"))));
        coordinator.Fail();
        coordinator.At(1_000).RenewAll();
        coordinator.Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        coordinator.Until(2_999);
        Assert.True(coordinator.Log.Election.IsVacant);

        coordinator.Until(3_000);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_new_coordinator_restarts_the_request_timeout_and_keeps_the_approvals()
    {
        var log = WithOpenRequest(Approved(2) with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote })
            .Approve("b", "ann");
        log.Apply(new Command.ReviseRequest("e", 1, 1, Id("b"), "every change of leader needs approval", EvidenceOf("b", "c"))).Approve("b", "ann", key: "again");
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.ReportProbes("a", Reachability.Unknown);
        coordinator.Until(1_900);
        Assert.Single(coordinator.Log.Request.Approvals);

        Assert.True(coordinator.Execute(new OperatorCommand.Approve("e", 1, 2, null, false, Operator("bob", "b"))).Done);
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_pause_prevents_promotion_but_does_not_stop_the_timeout()
    {
        var coordinator = Crashed(Approved() with { RequestTimeoutMs = 2_000, OnRequestTimeout = RequestTimeoutAction.Promote });
        coordinator.Execute(new OperatorCommand.PauseElection("e", null, Operator("ann", "p")));
        coordinator.Until(4_000);
        Assert.Equal((1, true), (coordinator.Log.Request.Revision, coordinator.Log.Election.IsVacant));
        Assert.Equal(OperatorOutcome.Conflict, coordinator.Execute(Approve("bob")).Outcome);

        coordinator.Execute(new OperatorCommand.ResumeElection("e", Operator("ann", "r")));
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }
}
