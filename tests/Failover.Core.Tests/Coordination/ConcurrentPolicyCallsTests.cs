using static Failover.Core.Tests.Support.PolicyScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A custom policy decides about many vacancies at once, and each promotion changes the load of the standbys b and c.</summary>
public sealed class ConcurrentPolicyCallsTests
{
    private static readonly PromotionPolicy Own = new() { Name = "own", Approvals = 2 };
    private static readonly PromotionVerdict NoConnection = PromotionVerdict.RequireApproval("the policy 'own' failed: no connection");

    private static readonly PromotionPolicy PromotesOnTimeout =
        new() { Name = "own", RequestTimeoutMs = 60_000, OnRequestTimeout = RequestTimeoutAction.Promote };

    [Theory]
    [InlineData(3)]
    [InlineData(16)]
    [InlineData(600)]
    public void One_call_per_vacancy_spreads_each_set_evenly(int partitions)
    {
        var coordinator = CrashedWithPartitions(Own, partitions, "billing", "orders");

        var calls = Run(coordinator, 0, 4_000, (_, _) => PromotionVerdict.Promote());

        Assert.Equal(2 * partitions, calls.Count);
        Assert.All(calls, call => Assert.Equal(Id(BestOf(call)), ElectionOf(coordinator, call).Leader));
        Assert.Equal((partitions, partitions), SharesOf(coordinator));
        Assert.Equal(partitions / 2, calls.Count(call => call.Context.Election[0] == 'b' && BestOf(call) == "c"));
    }

    [Fact]
    public void A_candidate_that_fails_the_check_of_the_policy_gets_nothing()
    {
        var coordinator = CrashedWithPartitions(Own, 32, "orders");

        Run(coordinator, 0, 20_000, (best, _) => best == "c" ? PromotionVerdict.Wait("c lags") : PromotionVerdict.Promote());

        Assert.Equal((16, 0), SharesOf(coordinator));
    }

    [Theory]
    [InlineData(4, 1, false)]
    [InlineData(32, 5, false)]
    [InlineData(32, 5, true)]
    [InlineData(300, 70, false)]
    public void First_calls_that_overlap_count_each_other_in_the_leaderships_of_each_member(int partitions, int limit, bool waits)
    {
        var coordinator = CrashedWithPartitions(Own, partitions, "orders");
        var full = waits ? PromotionVerdict.Wait("full") : PromotionVerdict.RequireApproval("full");

        Run(coordinator, context => context.Evidence.Candidates[0].Leaderships < limit ? PromotionVerdict.Promote() : full);

        Assert.Equal((limit, limit), SharesOf(coordinator));
    }

    [Fact]
    public void Repeated_calls_do_not_count_each_other_and_can_exceed_a_limit_on_the_leaderships()
    {
        var coordinator = CrashedWithPartitions(Own, 24, "orders");
        coordinator.Execute(new OperatorCommand.DrainMember("c", By("drain")));
        Run(coordinator, 0, 1_000, (_, _) => PromotionVerdict.Wait("the database is down"));

        Run(coordinator, context =>
            context.Evidence.Candidates[0].Leaderships < 5 ? PromotionVerdict.Promote() : PromotionVerdict.Wait("full"));

        Assert.Equal((24, 0), SharesOf(coordinator));
    }

    [Fact]
    public void No_request_opens_because_of_load_that_never_arises()
    {
        var coordinator = CrashedWithPartitions(Own, 10, "billing", "orders");

        Run(coordinator, context => context.Election[0] == 'b' || context.Evidence.Candidates[0].Leaderships >= 5
            ? PromotionVerdict.RequireApproval("check")
            : PromotionVerdict.Promote());

        Assert.Equal((5, 5), SharesOf(coordinator));
    }

    [Fact]
    public void If_a_timeout_promotes_pending_load_does_not_keep_a_request_from_opening()
    {
        var coordinator = CrashedWithPartitions(PromotesOnTimeout, 32, "orders");

        Run(coordinator, context => context.Evidence.Candidates[0] is { Member: "b", Leaderships: < 10 }
            ? PromotionVerdict.RequireApproval("check")
            : PromotionVerdict.Wait("it lags or is full"));

        Assert.Equal(32, coordinator.Log.State.Elections.Values.Count(election => election.Request is not null));
    }

    [Fact]
    public void If_a_timeout_promotes_the_vacancies_are_still_spread()
    {
        var coordinator = CrashedWithPartitions(PromotesOnTimeout, 32, "orders");

        Run(coordinator, _ => PromotionVerdict.Promote());

        Assert.Equal((16, 16), SharesOf(coordinator));
    }

    [Fact]
    public void A_repeated_call_is_obsolete_after_promotions_that_together_restore_the_order()
    {
        var coordinator = CrashedWithPartitions(Own, 3, "orders");
        var calls = TakeCalls(coordinator);
        Decide(coordinator, calls[2], PromotionVerdict.RequireApproval("full"));
        var repeat = Assert.Single(TakeCalls(coordinator.Until(250)));
        Decide(coordinator, calls[0], PromotionVerdict.Promote());
        Decide(coordinator, calls[1], PromotionVerdict.Promote());

        Decide(coordinator, repeat, PromotionVerdict.Promote());

        Assert.Equal((1, 1), SharesOf(coordinator));
        Assert.Equal(1, Assert.Single(TakeCalls(coordinator)).Context.Evidence.Candidates[0].Leaderships);
    }

    [Fact]
    public void With_a_single_standby_a_promotion_voids_no_repeated_call()
    {
        var coordinator = CrashedWithPartitions(Own, 32, "orders");
        coordinator.Execute(new OperatorCommand.DrainMember("c", By("drain")));
        Run(coordinator, 0, 4_000, (_, _) => PromotionVerdict.Wait("the database is down"));

        Assert.Equal(32, Run(coordinator, 4_000, 9_000, (_, _) => PromotionVerdict.Promote()).Count);
        Assert.Equal((32, 0), SharesOf(coordinator));
    }

    [Fact]
    public void Elections_that_stop_waiting_together_are_spread()
    {
        var coordinator = CrashedWithPartitions(Own, 32, "orders");
        Assert.Equal(32, Run(coordinator, 0, 4_000, (_, _) => PromotionVerdict.Wait("the database is down")).Count);

        Run(coordinator, 4_000, 7_000, (_, _) => PromotionVerdict.Promote());

        Assert.Equal((16, 16), SharesOf(coordinator));
    }

    [Fact]
    public void Another_waiting_election_does_not_keep_the_least_loaded_candidate_from_being_offered()
    {
        var coordinator = CrashedWithPartitions(Own, 2, "orders");

        var calls = Run(coordinator, 0, 6_000, (_, _) => PromotionVerdict.Wait("it lags"));

        Assert.Equal(["c", "b"], calls.Where(call => call.Context.Election == "orders.1").Select(BestOf));
    }

    [Fact]
    public void A_named_choice_is_obsolete_after_a_promotion_has_changed_the_order()
    {
        var coordinator = CrashedWithPartitions(Own, 2, "orders");

        TakeCalls(coordinator).ForEach(call => Decide(coordinator, call, PromotionVerdict.Promote("b")));

        Assert.Equal((1, 0), SharesOf(coordinator));
        Assert.Equal("c", BestOf(Assert.Single(TakeCalls(coordinator))));
    }

    [Fact]
    public void Pending_calls_do_not_void_a_named_choice()
    {
        var coordinator = CrashedWithPartitions(Own, 32, "orders");

        Assert.Equal(32, Run(coordinator, 0, 1_000, (_, _) => PromotionVerdict.Promote("c")).Count);
        Assert.Equal((0, 32), SharesOf(coordinator));
    }

    [Fact]
    public void Pending_calls_do_not_affect_the_ranking_outside_the_policy()
    {
        var coordinator = CrashedWithPartitions(Own, 2, "orders");
        Decide(coordinator, TakeCalls(coordinator)[1], PromotionVerdict.Wait("c lags"));

        coordinator.Execute(new OperatorCommand.SetPolicy("orders.1", PromotionPolicy.Automatic, By("automatic")));

        Assert.Equal(Id("b"), coordinator.Log.State.Elections["orders.1"].Leader);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(10)]
    [InlineData(50)]
    public void Calls_that_find_no_free_connection_are_retried_while_others_promote(int connections)
    {
        var coordinator = CrashedWithPartitions(Own, 100, "orders");

        Run(coordinator, 0, 60_000, (_, index) => index < connections ? PromotionVerdict.Promote() : NoConnection);

        Assert.DoesNotContain(coordinator.Log.State.Elections.Values, election => election.IsVacant);
        Assert.InRange(SharesOf(coordinator).B, 48, 52);
    }

    [Fact]
    public void Failures_stand_if_no_call_promotes()
    {
        var coordinator = CrashedWithPartitions(Own, 32, "orders");
        Run(coordinator, 0, 1_000, (_, _) => NoConnection);

        Assert.Empty(TakeCalls(coordinator.Until(20_000)));
        Assert.All(coordinator.Log.State.Elections.Values, election => Assert.Equal(NoConnection.Reason, election.Request?.Why));
    }

    [Fact]
    public void An_ineligible_choice_causes_no_retry_of_another_call()
    {
        var coordinator = CrashedWithPartitions(Own, 2, "orders");
        var calls = TakeCalls(coordinator);

        Decide(coordinator, calls[0], NoConnection);
        Decide(coordinator, calls[1], PromotionVerdict.Promote("unknown"));

        Assert.Empty(TakeCalls(coordinator.Until(20_000)));
    }

    [Fact]
    public void Promotions_of_later_calls_that_keep_the_order_cause_no_retry()
    {
        var coordinator = CrashedWithPartitions(Own, 2, "orders");
        var calls = TakeCalls(coordinator);
        Decide(coordinator, calls[0], NoConnection);
        Decide(coordinator, calls[1], PromotionVerdict.Wait("c lags"));

        Decide(coordinator, Assert.Single(TakeCalls(coordinator.Until(6_000))), PromotionVerdict.Promote("c"));

        Assert.Empty(TakeCalls(coordinator.Until(20_000)));
        Assert.Equal((0, 1), SharesOf(coordinator));
    }

    [Fact]
    public void Vacancies_with_open_requests_are_also_filled_concurrently()
    {
        var first = CrashedWithPartitions(Own, 32, "orders");
        Run(first, 0, 1_000, (_, _) => NoConnection);
        var next = CoordinatorHarness.Settled(first.Log);

        var calls = Run(next, 0, 10_000, (_, _) => PromotionVerdict.Promote());

        Assert.InRange(calls.Count, 32, 3 * 32);
        Assert.Equal((16, 16), SharesOf(next));
    }

    [Fact]
    public void An_approval_that_arrives_during_a_retry_is_kept()
    {
        var coordinator = CrashedWithPartitions(Own, 3, "orders");
        var calls = TakeCalls(coordinator);
        calls.ForEach(call => Decide(coordinator, call, call == calls[0] ? NoConnection : PromotionVerdict.Promote()));
        var retry = Assert.Single(TakeCalls(coordinator));

        Approve(coordinator, ElectionOf(coordinator, retry).Request!);
        Decide(coordinator, retry, PromotionVerdict.Wait("b lags"));

        Assert.Single(ElectionOf(coordinator.Until(5_000), retry).Request!.Approvals);
    }

    [Fact]
    public void A_reason_that_names_the_best_candidate_keeps_its_approvals_under_the_next_coordinator()
    {
        var first = CrashedWithPartitions(Own, 8, "orders");
        Run(first, 0, 1_000, CheckBest);
        foreach (var election in first.Log.State.Elections.Values)
        {
            Assert.Equal("check b", election.Request!.Why);
            Approve(first, election.Request);
        }

        var next = CoordinatorHarness.Settled(first.Log);

        Assert.Equal(8, Run(next, 0, 10_000, CheckBest).Count);
        Assert.All(next.Log.State.Elections.Values, election => Assert.Single(election.Request!.Approvals));

        static PromotionVerdict CheckBest(string best, int index) => PromotionVerdict.RequireApproval($"check {best}");
    }

    /// <summary>Completes the running calls every 250 ms. The policy receives the best candidate, and its index among them.</summary>
    private static List<CoordinatorOutput.EvaluatePolicy> Run(
        CoordinatorHarness coordinator, int fromMs, int untilMs, Func<string, int, PromotionVerdict> policy)
    {
        List<CoordinatorOutput.EvaluatePolicy> calls = [];
        for (var at = fromMs; at <= untilMs; at += 250)
        {
            foreach (var (index, call) in TakeCalls(coordinator.Until(at)).Index())
            {
                calls.Add(call);
                Decide(coordinator, call, policy(BestOf(call), index));
            }
        }

        return calls;
    }

    /// <summary>Completes the running calls every 250 ms, for long enough to include the repeats of a <c>Wait</c>.</summary>
    private static void Run(CoordinatorHarness coordinator, Func<PromotionContext, PromotionVerdict> policy)
    {
        for (var at = 0; at <= 12_000; at += 250)
        {
            TakeCalls(coordinator.Until(at)).ForEach(call => Decide(coordinator, call, policy(call.Context)));
        }
    }

    private static void Approve(CoordinatorHarness coordinator, PromotionRequest request) => coordinator.Execute(
        new OperatorCommand.Approve(request.Election, request.Number, request.Revision, null, false, Operator("ann", request.Election)));

    private static string BestOf(CoordinatorOutput.EvaluatePolicy call) => call.Context.Evidence.Candidates[0].Member;

    private static ElectionState ElectionOf(CoordinatorHarness coordinator, CoordinatorOutput.EvaluatePolicy call) =>
        coordinator.Log.State.Elections[call.Context.Election];

    private static (int B, int C) SharesOf(CoordinatorHarness coordinator)
    {
        var led = coordinator.Log.State.Elections.Values.ToLookup(election => election.Leader?.Member);
        return (led["b"].Count(), led["c"].Count());
    }
}
