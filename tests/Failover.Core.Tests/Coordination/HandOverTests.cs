using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>Who may hand over, and how a handover ends if it cannot promote.</summary>
public sealed class HandOverTests
{
    [Fact]
    public void Only_an_operator_can_hand_over_under_operator_approval()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved()));
        var refused = coordinator.Execute(new OperatorCommand.HandOverLeadership("e", "b", new OperatorNote("app", null, "k", OperatorNote.Application)));
        Assert.Contains("only an operator can hand it over", refused.Message, StringComparison.Ordinal);

        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", Operator("ann", "h"))));
        coordinator.CommitAll();
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();
        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_handover_keeps_its_target_and_approval_while_the_leader_stops_within_its_timeout()
    {
        var coordinator = HandingOverToC(stopTimeoutMs: 120_000).Until(119_000);
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.Receive("a", new SessionMessage.Goodbye());
        coordinator.CommitAll();

        Assert.Equal((Id("c"), OperatorOutcome.Done), (coordinator.Log.Election.Leader, coordinator.Log.ResultOf("h").Outcome));
    }

    [Theory]
    [InlineData(null, 60)]
    [InlineData(120_000, 150)]
    public void A_handover_is_aborted_half_a_minute_after_the_stop_timeout(int? stopTimeoutMs, int seconds)
    {
        var coordinator = HandingOverToC(stopTimeoutMs).Until((seconds - 1) * 1_000);
        Assert.NotNull(coordinator.Log.Election.HandOver);

        coordinator.Until(seconds * 1_000);
        Assert.Contains($"not released within {seconds} s", coordinator.Log.ResultOf("h").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_stop_timeout_of_a_partition_set_applies_to_each_partition()
    {
        var coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("a"));
        var settings = new Registration("orders", 0, PromotionPolicy.Automatic) { StopTimeoutMs = 120_000 };
        foreach (var member in new[] { "a", "b", "c" })
        {
            coordinator.Receive(member, new SessionMessage.Registrations([]) { PartitionSets = [new PartitionRegistration(settings, 2)] });
            coordinator.CommitAll();
        }

        var command = new OperatorCommand.HandOverLeadership("orders.0", null, Operator("ann", "h"));
        coordinator.Receive("b", new SessionMessage.CommandRequest(command));
        coordinator.CommitAll();

        Assert.NotNull(coordinator.Until(149_000).Log.State.Elections["orders.0"].HandOver);
    }

    [Fact]
    public void A_handover_waits_for_the_long_lease_of_a_leader_that_hangs()
    {
        var log = LedByA(Approved()).Apply(new Command.Register(Id("a"), []) { Lease = new LeaseRules(100_000, 0.02) });
        var coordinator = new CoordinatorHarness(log);
        coordinator.Become();
        coordinator.SendHello("b");
        coordinator.SendHello("c");
        coordinator.Until(1_000);
        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "c", Operator("ann", "h"))));
        coordinator.Until(103_000);

        Assert.Equal((Id("c"), OperatorOutcome.Done), (coordinator.Log.Election.Leader, coordinator.Log.ResultOf("h").Outcome));
    }

    /// <summary>The test members have no zone, so no two share one.</summary>
    [Theory]
    [InlineData("b")]
    [InlineData(null)]
    public void An_application_cannot_hand_over_to_a_target_that_needs_approval(string? target)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, WithinLabel = "zone" }));
        var refused = coordinator.Execute(new OperatorCommand.HandOverLeadership("e", target, new OperatorNote("app", null, "k", OperatorNote.Application)));

        Assert.Equal(OperatorOutcome.Conflict, refused.Outcome);
        Assert.Contains("the policy of e requires approval because", refused.Message, StringComparison.Ordinal);
        Assert.Null(coordinator.Log.Election.HandOver);

        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", target, Operator("ann", "h"))));
        coordinator.CommitAll();
        Assert.NotNull(coordinator.Log.Election.HandOver);
    }

    [Fact]
    public void An_application_hands_over_within_the_limits_of_the_policy()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 3 }));
        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", new OperatorNote("app", null, "k", OperatorNote.Application))));
        coordinator.CommitAll();
        Assert.Equal("b", coordinator.Log.Election.HandOver?.Target);
    }

    [Fact]
    public void A_handover_ends_if_its_successor_needs_approval_after_the_release()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(PromotionPolicy.Automatic));
        coordinator.Receive("c", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", Operator("ann", "h"))));
        coordinator.CommitAll();
        coordinator.Execute(new OperatorCommand.SetPolicy("e", Approved(2), Operator("root", "two")));
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();
        coordinator.ReportProbes("a", Reachability.Answers);

        Assert.Null(coordinator.Log.Election.HandOver);
        Assert.NotNull(coordinator.Log.Election.Request);
        var answer = coordinator.Log.State.Results["h"];
        Assert.Equal(OperatorOutcome.Conflict, answer.Outcome);
        Assert.Contains("its successor needs approval", answer.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_handover_ends_when_its_election_was_paused_before_the_leader_released()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(PromotionPolicy.Automatic));
        coordinator.Receive("c", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", Operator("ann", "h"))));
        coordinator.CommitAll();
        coordinator.Execute(new OperatorCommand.PauseElection("e", null, Operator("root", "halt")));
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();

        Assert.True(coordinator.Log.Election.IsVacant);
        Assert.Null(coordinator.Log.Election.HandOver);
        var answer = coordinator.Log.State.Results["h"];
        Assert.Equal(OperatorOutcome.Conflict, answer.Outcome);
        Assert.Contains("paused by root", answer.Message, StringComparison.Ordinal);
        coordinator.Execute(new OperatorCommand.ResumeElection("e", Operator("root", "go on")));
        coordinator.CommitAll();
        Assert.False(coordinator.Log.Election.IsVacant);
    }

    [Fact]
    public void A_handover_whose_approved_target_dies_promotes_no_other_member()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved()));
        coordinator.Receive("c", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", Operator("ann", "h"))));
        coordinator.CommitAll();
        coordinator.Clear();
        coordinator.LoseConnections("b");
        coordinator.CompleteProbe(refused: true);
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();
        coordinator.ReportProbes("a", Reachability.Answers);

        Assert.Null(coordinator.Log.Election.HandOver);
        Assert.Equal(Id("a"), coordinator.Log.Request.Candidate);
        var answer = Assert.Single(coordinator.SentTo<SessionMessage.CommandResponse>("c")).Result;
        Assert.Equal((OperatorOutcome.Conflict, "b can no longer be promoted: it has no session"), (answer.Outcome, answer.Message));
    }

    [Fact]
    public void A_new_coordinator_waits_for_a_late_target_and_promotes_no_other_member()
    {
        var coordinator = AwaitingB().Until(1_500);
        Assert.Equal((true, "b", null), (coordinator.Log.Election.IsVacant, TargetOf(coordinator), coordinator.Log.Election.Request));

        coordinator.SendHello("b");
        coordinator.Until(2_500);

        Assert.Equal((Id("b"), OperatorOutcome.Done), (coordinator.Log.Election.Leader, coordinator.Log.ResultOf("h").Outcome));
    }

    [Fact]
    public void A_late_target_is_not_promoted_if_its_approval_no_longer_suffices()
    {
        var coordinator = AwaitingB().Until(1_000);
        coordinator.Execute(new OperatorCommand.SetPolicy("e", Approved(2), Operator("root", "two")), through: "a");

        coordinator.SendHello("b");
        coordinator.Until(2_000);

        AssertAborted(coordinator, "its successor needs approval");
    }

    [Fact]
    public void The_wait_for_a_late_target_ends_with_its_lease()
    {
        var coordinator = AwaitingB().Until(1_750);
        Assert.Equal("b", TargetOf(coordinator));

        AssertAborted(coordinator.Until(2_500), "it has no session");
    }

    [Fact]
    public void The_wait_for_a_late_target_ends_with_the_timeout_of_the_handover()
    {
        var longLease = new Command.Register(Id("b"), []) { Lease = new LeaseRules(100_000, 0.02) };
        var coordinator = AwaitingB(longLease).Until(59_000);
        Assert.Equal("b", TargetOf(coordinator));

        AssertAborted(coordinator.Until(61_000), "its successor was not promoted within 60 s");
    }

    [Fact]
    public void The_wait_for_a_late_target_ends_when_its_crash_is_confirmed()
    {
        var coordinator = CoordinatorHarness.Settled(HandingOverToB());
        coordinator.LoseConnections("b");
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();
        coordinator.Until(500);
        Assert.Equal("b", TargetOf(coordinator));

        coordinator.CompleteProbe(refused: true);
        coordinator.CommitAll();

        AssertAborted(coordinator, "it has no session");
    }

    [Fact]
    public void The_wait_for_a_late_target_ends_when_it_is_drained()
    {
        var coordinator = AwaitingB().Until(1_000);
        Assert.Equal("b", TargetOf(coordinator));

        coordinator.Execute(new OperatorCommand.DrainMember("b", Operator("root", "d")), through: "a");

        AssertAborted(coordinator, "b can no longer be promoted");
    }

    [Fact]
    public void A_late_target_that_is_unhealthy_is_not_awaited() =>
        AssertAborted(AwaitingB(new Command.SetFitness(Id("b"), "disk")).Until(500), "b can no longer be promoted");

    [Fact]
    public void A_late_target_is_not_awaited_under_the_automatic_policy()
    {
        var coordinator = CoordinatorHarness.Settled(
            LedByA(PromotionPolicy.Automatic).Apply(new Command.BeginHandOver("e", 1, "b", Operator("ann", "h"))));
        coordinator.LoseConnections("b");
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();

        coordinator.Until(500);

        Assert.NotNull(coordinator.Log.State.SessionOf("b"));
        Assert.Equal((2L, Id("a")), (coordinator.Log.Election.Term, coordinator.Log.Election.Leader));
    }

    private static string? TargetOf(CoordinatorHarness coordinator) => coordinator.Log.Election.HandOver?.Target;

    private static void AssertAborted(CoordinatorHarness coordinator, string reason)
    {
        Assert.Equal((true, null), (coordinator.Log.Election.IsVacant, TargetOf(coordinator)));
        Assert.Contains(reason, coordinator.Log.ResultOf("h").Message, StringComparison.Ordinal);
    }

    private static StateBuilder HandingOverToB() => LedByA(Approved()).Apply(new Command.BeginHandOver("e", 1, "b", Operator("ann", "h")));

    /// <summary>A new coordinator, to which b has not reconnected, after a has released the leadership for a handover to b.</summary>
    private static CoordinatorHarness AwaitingB(params Command[] earlier)
    {
        var log = HandingOverToB().Apply([.. earlier, new Command.Vacate("e", 1, VacancyCause.HandedOver, null, 0)]);
        var coordinator = new CoordinatorHarness(log);
        coordinator.Become();
        coordinator.SendHello("a");
        coordinator.SendHello("c");
        return coordinator;
    }

    private static CoordinatorHarness HandingOverToC(int? stopTimeoutMs)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved()));
        var registration = new Registration("e", 0, Approved()) { StopTimeoutMs = stopTimeoutMs };
        coordinator.Receive("a", new SessionMessage.Registrations([registration]));
        coordinator.CommitAll();
        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "c", Operator("ann", "h"))));
        coordinator.CommitAll();
        return coordinator;
    }
}
