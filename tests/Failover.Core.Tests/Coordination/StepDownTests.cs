using Failover.Raft;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A coordinator that also leads an election steps down, provided that Raft rounds are fast (docs/design/raft.md).</summary>
public sealed class StepDownTests
{
    [Fact]
    public void A_coordinator_that_leads_an_election_steps_down_after_a_delay()
    {
        var coordinator = Leading("c");
        coordinator.Until(999);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.Until(1_000);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Theory]
    [InlineData("a")]
    [InlineData("c")]
    public void The_delay_restarts_when_no_member_is_starved_any_more(string starved)
    {
        var coordinator = Leading("c");
        coordinator.ThreadPools[starved] = new ThreadPoolReport(1_000, 2_000);
        coordinator.Until(5_000);
        coordinator.ThreadPools[starved] = new ThreadPoolReport(0, 0);
        coordinator.Until(6_000);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.Until(6_250);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Fact]
    public void A_coordinator_that_leads_no_election_stays()
    {
        var coordinator = Leading("a");
        coordinator.Until(10_000);
        Assert.False(HasSteppedDown(coordinator));
    }

    [Fact]
    public void The_delay_starts_with_the_leadership_so_that_a_drill_keeps_its_coordinator()
    {
        var coordinator = Leading("a");
        coordinator.Until(5_000);
        coordinator.Receive("b", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "c", By("there"))));
        coordinator.CommitAll();
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();
        Assert.Equal(Id("c"), coordinator.Log.Election.Leader);

        coordinator.Until(5_900);
        Assert.False(HasSteppedDown(coordinator));
        coordinator.Until(6_250);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_delay_restarts_after_a_slow_or_failed_round(bool succeeded)
    {
        var coordinator = Leading("c");
        coordinator.Until(500);
        coordinator.SendRenewal("c", urgent: true);
        coordinator.At(succeeded ? 700 : 575);
        if (!succeeded)
        {
            coordinator.Coordinator.Tick(coordinator.Now);
        }

        coordinator.CompleteReadIndexRounds(succeeded);
        coordinator.Until(1_500);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.Until(1_700);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Fact]
    public void A_frozen_member_with_an_open_connection_does_not_count_as_available()
    {
        var coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("c"), firstStepDownDelay: TimeSpan.FromSeconds(3));
        while (coordinator.Log.State.SessionOf("b") is not null)
        {
            coordinator.At((int)(coordinator.Now - TimeSpan.FromSeconds(100)).TotalMilliseconds + 100);
            coordinator.Renew("a");
            coordinator.Renew("c");
            coordinator.Coordinator.Tick(coordinator.Now);
            coordinator.CommitAll();
            Assert.InRange(coordinator.Now, TimeSpan.Zero, TimeSpan.FromSeconds(102.9));
        }

        coordinator.Until(10_000);
        Assert.False(HasSteppedDown(coordinator));
    }

    [Fact]
    public void A_coordinator_stays_while_all_other_voters_are_needed_for_an_election_and_for_the_delay_afterwards()
    {
        var coordinator = Leading("c");
        coordinator.At(500).Crash("b");
        coordinator.Until(5_000);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.SendHello("b", incarnation: 2);
        coordinator.CompleteProbe(refused: false, ProcessOf("b", 2));
        coordinator.CommitAll();
        coordinator.Until(5_900);
        Assert.False(HasSteppedDown(coordinator));
        coordinator.Until(6_100);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Theory]
    [InlineData(500, 1_000)]
    [InlineData(600, 24_000)]
    [InlineData(9_000, 300_000)]
    public void The_delay_grows_in_proportion_after_a_slow_election(int missed, int stepsDownAt)
    {
        var coordinator = Leading("c", TimeSpan.FromMilliseconds(missed));
        coordinator.Until(stepsDownAt - 1);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.Until(stepsDownAt);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Theory]
    [InlineData(100, 1_000)]
    [InlineData(600, 24_000)]
    public void Time_without_a_majority_does_not_count_as_a_slow_election(int majorityFor, int stepsDownAt)
    {
        var coordinator = CoordinatorHarness.Settled(
            ThreeCandidates().Lead("c"),
            firstStepDownDelay: TimeSpan.FromSeconds(1),
            missed: TimeSpan.FromMinutes(1),
            majorityFor: TimeSpan.FromMilliseconds(majorityFor));
        coordinator.Until(stepsDownAt - 1);
        Assert.False(HasSteppedDown(coordinator));

        coordinator.Until(stepsDownAt);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Fact]
    public void The_delay_begins_when_elections_are_no_longer_slow()
    {
        var coordinator = Leading("c");
        for (var time = 250; time <= 5_000; time += 250)
        {
            coordinator.Until(time);
            coordinator.Coordinator.PostponeStepDown(coordinator.Now);
        }

        coordinator.Until(5_999);
        Assert.False(HasSteppedDown(coordinator));
        coordinator.Until(6_000);
        Assert.True(HasSteppedDown(coordinator));
    }

    [Theory]
    [InlineData(1, 100, false)]
    [InlineData(2, 0, true)]
    [InlineData(1, 101, true)]
    public void Elections_are_slow_during_a_backoff_and_on_a_slow_disk(int backoffFactor, int flushMs, bool isSlow) => Assert.Equal(
        isSlow, new ElectionTimeouts(Timing.Default, backoffFactor, TimeSpan.FromMilliseconds(flushMs), false).AreElectionsSlow);

    [Theory]
    [InlineData(10_000, 2_000)]
    [InlineData(610_000, 1_000)]
    public void The_delay_doubles_only_after_a_recent_attempt(int reelectedAt, int delay)
    {
        var coordinator = Leading("c");
        coordinator.Until(reelectedAt);
        Assert.True(HasSteppedDown(coordinator));

        coordinator.Become();
        Array.ForEach(["a", "b", "c"], member => coordinator.SendHello(member));
        Array.ForEach(["a", "b", "c", "a", "b", "c"], member => coordinator.Renew(member, urgent: true));
        coordinator.CommitAll();
        coordinator.Clear();

        coordinator.Until(reelectedAt + delay - 1);
        Assert.False(HasSteppedDown(coordinator));
        coordinator.Until(reelectedAt + delay);
        Assert.True(HasSteppedDown(coordinator));
    }

    private static CoordinatorHarness Leading(string leader, TimeSpan missed = default) =>
        CoordinatorHarness.Settled(ThreeCandidates().Lead(leader), firstStepDownDelay: TimeSpan.FromSeconds(1), missed: missed);

    private static bool HasSteppedDown(CoordinatorHarness coordinator) => coordinator.Outputs().OfType<CoordinatorOutput.StepDown>().Any();
}
