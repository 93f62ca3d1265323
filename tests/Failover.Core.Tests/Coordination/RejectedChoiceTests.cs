using static Failover.Core.Tests.Support.PolicyScenes;
using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A custom policy chooses a session that was passed over earlier in the vacancy.</summary>
public sealed class RejectedChoiceTests
{
    private const string Reason = "its policy chose b, which an operator has rejected";

    [Theory]
    [InlineData(null, RequestTimeoutAction.Escalate)]
    [InlineData("b", RequestTimeoutAction.Escalate)]
    [InlineData(null, RequestTimeoutAction.Withdraw)]
    public void A_rejected_choice_opens_a_request_for_another_candidate(string? choice, RequestTimeoutAction onTimeout)
    {
        var coordinator = Evaluating(Reject(WithOpenRequest(Own(onTimeout))));

        Decide(coordinator, PromotionVerdict.Promote(choice));

        Assert.Equal((Reason, Id("c")), (coordinator.Log.Request.Why, coordinator.Log.Request.Candidate));
        Assert.Empty(TakeCalls(coordinator.Until(11_000)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("b")]
    public void A_rejected_choice_is_a_repeated_wait_if_the_timeout_would_promote(string? choice)
    {
        var coordinator = Evaluating(Reject(WithOpenRequest(Own(RequestTimeoutAction.Promote))).Open("c", "b", "c"));

        Decide(coordinator, PromotionVerdict.Promote(choice));
        Assert.Contains($"{Reason}; choose another candidate with 'failover promote'", Explain(coordinator).Summary, StringComparison.Ordinal);
        Decide(coordinator.Until(7_000), PromotionVerdict.RequireApproval("the policy 'own' failed: boom"));
        Assert.True(coordinator.Log.Election is { IsVacant: true, Request: null });

        Decide(coordinator.Until(12_000), PromotionVerdict.Promote("c"));
        Assert.Equal(Id("c"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_rejection_during_the_call_also_counts()
    {
        var coordinator = Evaluating(WithOpenRequest(Own(RequestTimeoutAction.Escalate)));
        var call = Assert.Single(TakeCalls(coordinator));

        Assert.True(coordinator.Execute(new OperatorCommand.Reject("e", 1, coordinator.Log.Request.Revision, By("reject"))).Done);
        Decide(coordinator, call, PromotionVerdict.Promote());

        Assert.Equal((Reason, Id("c")), (coordinator.Log.Request.Why, coordinator.Log.Request.Candidate));
    }

    [Fact]
    public void The_election_stays_vacant_if_every_candidate_was_rejected()
    {
        var coordinator = Evaluating(Reject(Reject(WithOpenRequest(Own(RequestTimeoutAction.Escalate))).Open("c", "b", "c")));

        Decide(coordinator, PromotionVerdict.Promote());

        Assert.Contains("every eligible candidate was rejected", Explain(coordinator).Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void The_policy_can_promote_a_candidate_whose_request_was_withdrawn_at_its_timeout()
    {
        var log = WithOpenRequest(Own(RequestTimeoutAction.Withdraw));
        log.Apply(new Command.TimeOutRequest("e", 1, log.Election.PolicyRevision));
        Assert.Equal(2, log.Election.PassedOver.Length);

        Decide(Evaluating(log), PromotionVerdict.Promote());

        Assert.Equal(Id("b"), log.Election.Leader);
    }

    private static PromotionPolicy Own(RequestTimeoutAction onTimeout) =>
        new() { Name = "own", RequestTimeoutMs = 60_000, OnRequestTimeout = onTimeout };

    private static StateBuilder Reject(StateBuilder log) =>
        log.Apply(new Command.RejectRequest("e", log.Request.Number, 1, Operator("ann", $"reject {log.Request.Number}")));

    /// <summary>A new coordinator has called the policy.</summary>
    private static CoordinatorHarness Evaluating(StateBuilder log)
    {
        var coordinator = CoordinatorHarness.Settled(log).Until(2_000);
        coordinator.ReportProbes("a", Reachability.Refuses);
        return coordinator;
    }
}
