using static Failover.Core.Tests.Support.PolicyScenes;
using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A custom policy has returned <c>Wait</c>, and the coordinator repeats the call.</summary>
public sealed class WaitingPolicyTests
{
    private const string Lag = "the replica lags";
    private const string WaitingDetail = "The election is waiting for the policy 'own', which is called repeatedly.";

    private static readonly PromotionPolicy Own = new() { Name = "own" };
    private static readonly PromotionPolicy Timed = Own with { RequestTimeoutMs = 1_000, OnRequestTimeout = RequestTimeoutAction.Promote };

    [Fact]
    public void The_policy_is_invoked_after_five_seconds_with_the_current_positions_and_promotes()
    {
        var coordinator = Waiting(Own);
        coordinator.Receive("b", new SessionMessage.Position("e", 100));
        Assert.Empty(TakeCalls(coordinator.Until(4_999)));

        var repeat = Assert.Single(TakeCalls(coordinator.Until(5_000)));
        Assert.Equal(100, repeat.Context.Evidence.Candidates[0].Position);

        Decide(coordinator, repeat, PromotionVerdict.Promote());
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void The_wait_stands_during_a_slow_repeat_whose_verdict_starts_the_next_delay()
    {
        var coordinator = Waiting(Own);
        var repeat = Assert.Single(TakeCalls(coordinator.Until(11_100)));
        Assert.Contains(Lag, Explain(coordinator).Summary, StringComparison.Ordinal);
        Assert.Equal(WaitingDetail, Explain(coordinator).Details[0]);

        Decide(coordinator, repeat, PromotionVerdict.Wait("almost there"));
        Assert.Contains("almost there", Explain(coordinator).Summary, StringComparison.Ordinal);
        Assert.Empty(TakeCalls(coordinator.Until(16_099)));
        Assert.Equal(coordinator.Now + TimeSpan.FromMilliseconds(1), coordinator.Coordinator.WakeAt);
        Assert.Single(TakeCalls(coordinator.Until(16_100)));
    }

    [Fact]
    public void A_repeat_that_requires_approval_opens_a_request_and_is_the_last()
    {
        var coordinator = Waiting(Own);

        Decide(coordinator, Assert.Single(TakeCalls(coordinator.Until(5_000))), PromotionVerdict.RequireApproval("check the data"));

        Assert.Empty(TakeCalls(coordinator.Until(20_000)));
        Assert.Equal("check the data", coordinator.Log.Request.Why);
    }

    [Theory]
    [InlineData(null, "the policy 'own' failed: boom")]
    [InlineData("a", "its policy chose a, which cannot be promoted")]
    public void A_repeat_opens_no_request_whose_timeout_would_promote(string? choice, string reason)
    {
        var coordinator = Waiting(Timed);
        var verdict = choice is null ? PromotionVerdict.RequireApproval(reason) : PromotionVerdict.Promote(choice);

        Decide(coordinator, Assert.Single(TakeCalls(coordinator.Until(5_000))), verdict);
        Assert.Null(coordinator.Log.Election.Request);
        Assert.Contains(reason, Explain(coordinator).Summary, StringComparison.Ordinal);
        Assert.Equal(WaitingDetail, Explain(coordinator).Details[0]);

        Decide(coordinator, Assert.Single(TakeCalls(coordinator.Until(10_000))), PromotionVerdict.Promote("c"));
        Assert.Equal(Id("c"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void The_first_call_opens_a_request_even_if_its_timeout_promotes()
    {
        var coordinator = Crashed(Timed);

        Decide(coordinator, Assert.Single(TakeCalls(coordinator)), PromotionVerdict.RequireApproval("check the data"));

        Assert.Equal("check the data", coordinator.Log.Request.Why);
    }

    [Fact]
    public void A_pause_suspends_the_repeats()
    {
        var coordinator = Waiting(Own);

        coordinator.Execute(new OperatorCommand.PauseElection("e", 12_000, Operator("ann", "pause")));

        Assert.Empty(TakeCalls(coordinator.Until(11_000)));
        Assert.Single(TakeCalls(coordinator.Until(15_000)));
    }

    [Fact]
    public void A_policy_change_ends_the_repeats()
    {
        var coordinator = Waiting(Own);

        coordinator.Execute(new OperatorCommand.SetPolicy("e", Approved(), Operator("ann", "set")));

        Assert.Empty(TakeCalls(coordinator.Until(11_000)));
    }

    [Fact]
    public void A_candidate_that_overtakes_the_best_one_invokes_the_policy_at_once_and_restarts_the_delay()
    {
        var coordinator = Waiting(Own).Until(1_000);

        coordinator.Receive("c", new SessionMessage.Position("e", 100));
        Decide(coordinator, Assert.Single(TakeCalls(coordinator.Until(1_250))), PromotionVerdict.Wait(Lag));

        Assert.Empty(TakeCalls(coordinator.Until(6_249)));
        Assert.Single(TakeCalls(coordinator.Until(6_250)));
    }

    [Fact]
    public void A_delegated_repeat_whose_channel_is_lost_keeps_the_wait_and_is_retried()
    {
        var coordinator = Crashed(Own);
        coordinator.Execute(new OperatorCommand.DrainMember("c", Operator("ann", "drain")));
        coordinator.Coordinator.PolicyUnavailable("own", coordinator.Now);
        var first = Assert.Single(coordinator.SentTo<SessionMessage.EvaluatePolicy>("b"));
        coordinator.Receive("b", new SessionMessage.PolicyVerdict(first.Id, PromotionVerdictKind.Wait, null, Lag));
        coordinator.Clear();
        Assert.Single(coordinator.Until(5_000).SentTo<SessionMessage.EvaluatePolicy>("b"));

        coordinator.SendHello("b");
        coordinator.Until(6_000);

        Assert.Contains(Lag, Explain(coordinator).Summary, StringComparison.Ordinal);
        Assert.Single(coordinator.Until(11_000).SentTo<SessionMessage.EvaluatePolicy>("b"));
    }

    [Fact]
    public void A_lost_call_of_a_paused_election_does_not_delay_other_verdicts()
    {
        var coordinator = WithVacancies(2);
        coordinator.Execute(new OperatorCommand.DrainMember("a", Operator("ann", "drain-a")));
        coordinator.Execute(new OperatorCommand.DrainMember("c", Operator("ann", "drain-c")));
        coordinator.Coordinator.PolicyUnavailable("own", coordinator.Now);
        coordinator.Execute(new OperatorCommand.PauseElection("job0", 60_000, Operator("ann", "pause")));
        coordinator.Clear();
        coordinator.SendHello("b");
        var call = Assert.Single(coordinator.Until(1_000).SentTo<SessionMessage.EvaluatePolicy>("b"));

        coordinator.Receive("b", new SessionMessage.PolicyVerdict(call.Id, PromotionVerdictKind.Promote, null, null));
        coordinator.CommitAll();

        Assert.Equal(Id("b"), coordinator.Log.State.Elections["job1"].Leader);
    }

    [Fact]
    public void A_hundred_calls_are_repeated_per_second_and_the_oldest_come_first()
    {
        var coordinator = WithVacancies(250);
        var calls = TakeCalls(coordinator.Until(1_000));
        calls.Reverse();
        calls.ForEach(call => Decide(coordinator, call, PromotionVerdict.Wait(Lag)));

        foreach (var (second, expected) in calls.Select(call => call.Context.Election).Chunk(100).Index())
        {
            Assert.Equal(expected, TakeCalls(coordinator.Until(6_750 + (second * 1_000))).Select(call => call.Context.Election));
        }

        Assert.Equal(250, calls.Count);
    }

    [Fact]
    public void First_calls_are_made_in_batches_that_wait_briefly_for_the_preceding_verdicts()
    {
        var coordinator = WithVacancies(250);
        var first = TakeCalls(coordinator);
        Assert.Equal(100, first.Count);

        first.ForEach(call => Decide(coordinator, call, PromotionVerdict.Wait(Lag)));
        Assert.Equal(100, CountCallsAt(0));
        Assert.Equal(0, CountCallsAt(99));
        Assert.Equal(50, CountCallsAt(100));

        int CountCallsAt(int milliseconds)
        {
            coordinator.At(milliseconds);
            while (coordinator.Coordinator.WakeAt <= coordinator.Now)
            {
                coordinator.Coordinator.Tick(coordinator.Now);
            }

            return TakeCalls(coordinator).Count;
        }
    }

    [Fact]
    public void Deferred_calls_precede_those_that_a_promotion_has_made_obsolete()
    {
        var coordinator = WithVacancies(250);
        var calls = TakeCalls(coordinator);

        calls.ForEach(call => Decide(coordinator, call, PromotionVerdict.Promote("b")));
        calls.AddRange(TakeCalls(coordinator.Until(1_000)));

        Assert.True(calls.Count > 250);
        Assert.Equal(250, calls.Take(250).DistinctBy(call => call.Context.Election).Count());
    }

    [Fact]
    public void A_deferred_call_waits_until_its_election_is_resumed()
    {
        var coordinator = WithVacancies(101);
        var called = TakeCalls(coordinator).Select(call => call.Context.Election);
        var deferred = Assert.Single(Enumerable.Range(0, 101).Select(number => $"job{number}").Except(called));

        coordinator.Execute(new OperatorCommand.PauseElection(deferred, 60_000, Operator("ann", "pause")));
        Assert.Empty(TakeCalls(coordinator.Until(1_000)));

        coordinator.Execute(new OperatorCommand.ResumeElection(deferred, Operator("ann", "resume")));
        Assert.Equal(deferred, Assert.Single(TakeCalls(coordinator)).Context.Election);
    }

    [Fact]
    public void A_promotion_in_another_election_does_not_end_a_wait()
    {
        var coordinator = WithVacancies(2);
        var calls = TakeCalls(coordinator);

        Decide(coordinator, calls[0], PromotionVerdict.Wait(Lag));
        Decide(coordinator, calls[1], PromotionVerdict.Promote());

        Assert.NotNull(coordinator.Log.State.Elections[calls[1].Context.Election].Leader);
        Assert.Empty(TakeCalls(coordinator.Until(4_999)));
    }

    [Fact]
    public void A_verdict_takes_effect_in_the_next_tick_while_others_are_pending()
    {
        var coordinator = WithVacancies(2);
        var call = TakeCalls(coordinator)[0];

        Decide(coordinator, call, PromotionVerdict.Promote());
        Assert.Equal(coordinator.Now, coordinator.Coordinator.WakeAt);

        Assert.NotNull(coordinator.Until(1).Log.State.Elections[call.Context.Election].Leader);
    }

    private static CoordinatorHarness Waiting(PromotionPolicy policy)
    {
        var coordinator = Crashed(policy);
        Decide(coordinator, Assert.Single(TakeCalls(coordinator)), PromotionVerdict.Wait(Lag));
        return coordinator;
    }

    private static CoordinatorHarness WithVacancies(int count)
    {
        var coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("a"));
        Registration[] elections = [.. Enumerable.Range(0, count).Select(number => new Registration($"job{number}", 0, Own))];
        foreach (var member in "abc")
        {
            coordinator.Receive($"{member}", new SessionMessage.Registrations([.. elections]));
            coordinator.CommitAll();
        }

        return coordinator;
    }
}
