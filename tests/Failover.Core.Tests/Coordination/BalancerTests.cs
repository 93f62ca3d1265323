using Failover.Coordination.Leaderships;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

public sealed class BalancerTests
{
    private const string Orders = "orders";
    private const int Delay = 30;
    private const int Settled = Delay + 5;

    /// <summary>After this time, a term that follows a failure counts fully toward its member's share.</summary>
    private const int TimeToLast = 2 * Settled;

    private static readonly Registration Balanced = new(Orders, 0, PromotionPolicy.Automatic) { BalanceDelayMs = Delay * 1_000 };

    private readonly CoreCluster _cluster = new();

    [Fact]
    public void Partitions_follow_membership_from_3_to_5_to_2_to_4_with_the_fewest_moves()
    {
        Assert.Equal(64, CountMoves(() => Start("a", "b", "c")));
        Assert.Equal([22, 21, 21], _cluster.Shares(Orders));

        Assert.Equal(25, CountMoves(() => Start("d", "e")));
        Assert.Equal([13, 13, 13, 13, 12], _cluster.Shares(Orders));

        var orphans = 64 - _cluster.CountLed("d", Orders) - _cluster.CountLed("e", Orders);
        Assert.Equal(orphans, CountMoves(() => Array.ForEach(["a", "b", "c"], _cluster.Crash)));
        Assert.Equal([32, 32], _cluster.Shares(Orders));

        Assert.Equal(32, CountMoves(() => Start("a", "f")));
        Assert.Equal([16, 16, 16, 16], _cluster.Shares(Orders));
    }

    [Fact]
    public void Elections_under_approval_are_spread_over_members_that_start_within_moments_of_each_other()
    {
        Registration[] elections = [.. Enumerable.Range(0, 60).Select(number => new Registration($"job-{number}", 0, Approved()))];
        foreach (var member in "abc")
        {
            _cluster.Start($"{member}", settings => settings with { Registrations = [.. elections] });
            _cluster.Run(1);
        }

        _cluster.Run(1);
        Assert.Equal([20, 20, 20], _cluster.Shares("job"));
    }

    [Fact]
    public void Members_that_start_within_moments_of_each_other_need_no_rebalancing()
    {
        foreach (var member in "abc")
        {
            Start($"{member}");
            _cluster.Run(1);
        }

        _cluster.Run(1);
        Assert.Equal([22, 21, 21], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_restart_of_the_whole_cluster_spreads_the_partitions_at_once()
    {
        CountMoves(() => Start("a", "b"));
        _cluster.Stop("a");
        _cluster.Stop("b");
        _cluster.ReelectCoordinator();
        Start("a");
        _cluster.Run(1);
        Start("b");
        _cluster.Run(3);

        Assert.Equal([32, 32], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_failover_right_after_a_coordinator_change_does_not_wait_for_more_members()
    {
        CountMoves(() => Start("a", "b"));
        _cluster.ReelectCoordinator();
        _cluster.Run(0.5);
        _cluster.Stop("a");

        Assert.Equal([64], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_new_member_receives_only_its_share_and_only_after_the_delay()
    {
        CountMoves(() => Start("a", "b", "c"));
        _cluster.Promotions.Clear();

        Start("d");
        _cluster.Run(Delay - 1);
        Assert.Empty(_cluster.Promotions);

        _cluster.Run(Settled);
        Assert.Equal(Enumerable.Repeat("d", 16), _cluster.Promotions.Select(promotion => promotion.Member));
    }

    [Fact]
    public void A_rolling_restart_of_five_members_moves_each_partition_at_most_three_times()
    {
        string[] members = ["a", "b", "c", "d", "e"];
        CountMoves(() => Start(members));

        var moves = CountMoves(() => Array.ForEach(members, member =>
        {
            _cluster.Stop(member);
            _cluster.Run(5);
            Start(member);
            _cluster.Run(10);
        }));

        Assert.InRange(_cluster.Promotions.CountBy(promotion => promotion.Election).Max(count => count.Value), 1, 3);
        Assert.InRange(moves, 64, 96);
        Assert.Equal([13, 13, 13, 13, 12], _cluster.Shares(Orders));
    }

    [Fact]
    public void Each_set_is_even_whatever_else_its_members_lead()
    {
        _cluster.Start("a", settings => WithSet(settings, Balanced, 6) with { Registrations = [.. Jobs(null)] });
        _cluster.Start("b", settings => WithSet(settings, Balanced, 6));
        _cluster.Run(5);

        Assert.Equal([3, 3], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_restarting_member_of_another_application_does_not_postpone_balancing()
    {
        CountMoves(() => Start("a"));
        Start("b");
        for (var restart = 0; restart < 4; restart++)
        {
            _cluster.Start("other", settings => settings with { Registrations = [.. Jobs(Balanced.BalanceDelayMs)] });
            _cluster.Run(8);
            _cluster.Stop("other");
        }

        Assert.Equal([32, 32], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_large_set_moves_in_batches_and_a_new_coordinator_finishes_the_work()
    {
        CountMoves(() => Start("a", Balanced, 256));
        Array.ForEach(["b", "c", "d"], member => Start(member, Balanced, 256));
        while (_cluster.CountLed("a", Orders) == 256)
        {
            _cluster.Run(0.05);
        }

        _cluster.ReelectCoordinator();
        _cluster.Run(Settled);

        Assert.Equal([64, 64, 64, 64], _cluster.Shares(Orders));
        Assert.Equal(256 + 192, _cluster.Promotions.Count);
        Assert.Equal(Balancer.MaxHandOvers, _cluster.MaxHandOvers);
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(Delay * 1_000, 3)]
    public void Ordinary_elections_move_only_on_request(int? delayMs, int moves)
    {
        CountMoves(() => _cluster.Start("a", settings => settings with { Registrations = [.. Jobs(delayMs)] }));

        Assert.Equal(moves, CountMoves(() => _cluster.Start("b", settings => settings with { Registrations = [.. Jobs(delayMs)] })));
    }

    [Fact]
    public void An_operators_choice_and_a_paused_partition_stay_and_count_toward_the_share()
    {
        CountMoves(() => Array.ForEach(["a", "b"], member => Start(member, Balanced, 4)));
        var ofB = _cluster.Promotions.Where(promotion => promotion.Member == "b").Select(promotion => promotion.Election).ToArray();
        var ofA = _cluster.Promotions.Where(promotion => promotion.Member == "a").Select(promotion => promotion.Election).ToArray();
        _cluster.Execute(new OperatorCommand.PauseElection(ofA[0], null, Operator("ann", "pause")));
        Array.ForEach(ofB, election => _cluster.Execute(new OperatorCommand.HandOverLeadership(election, "a", Operator("ann", election))));

        Assert.Equal(1, CountMoves(() => { }));
        Assert.Equal([(ofA[1], "b")], _cluster.Promotions);
    }

    [Fact]
    public void A_drained_member_receives_nothing_until_it_is_undrained()
    {
        CountMoves(() => Start("a", "b"));

        Assert.Equal(32, CountMoves(() => _cluster.Execute(new OperatorCommand.DrainMember("a", Operator("ann", "drain")))));
        Assert.Equal(32, CountMoves(() => _cluster.Execute(new OperatorCommand.UndrainMember("a", Operator("ann", "undrain")))));
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    [InlineData(CoreCluster.Voter)]
    public void Nothing_moves_while_the_leader_the_target_or_the_coordinator_is_starved(string starved)
    {
        CountMoves(() => Start("a"));
        _cluster.Starved.Add(starved);

        Assert.Equal(0, CountMoves(() => Start("b")));
        Assert.Equal(32, CountMoves(_cluster.Starved.Clear));
    }

    [Fact]
    public void A_starved_member_does_not_delay_the_balancing_of_the_others()
    {
        CountMoves(() => Start("a"));
        Start("b", "c");
        _cluster.Run(Delay / 2);

        _cluster.Starved.Add("c");
        _cluster.Run(Settled - (Delay / 2));

        Assert.Equal((32, 0), (_cluster.CountLed("b", Orders), _cluster.CountLed("c", Orders)));
    }

    [Theory]
    [InlineData("a", 32)]
    [InlineData("b", 0)]
    [InlineData(CoreCluster.Voter, 0)]
    public void An_overloaded_member_gives_up_only_its_excess_and_receives_nothing(string overloaded, int moves)
    {
        CountMoves(() => Start("a"));
        _cluster.Overloaded.Add(overloaded);

        Assert.Equal(moves, CountMoves(() => Start("b")));
        Assert.Equal(0, CountMoves(() => { }));
    }

    [Fact]
    public void An_explanation_reports_a_pool_as_stalled_after_ten_seconds_without_progress()
    {
        _cluster.Overloaded.UnionWith(["a", "b"]);
        CountMoves(() => Start("a", "b"));
        _cluster.Starved.Add("a");

        Assert.Empty(ExplainAfter(7).StalledMembers!);
        Assert.Equal(["a"], ExplainAfter(4).StalledMembers!);

        Explanation ExplainAfter(int seconds)
        {
            _cluster.Run(seconds);
            _cluster["b"].Submit(new SessionMessage.Query($"after {seconds}", "orders.0", _cluster.Log.State.Index));
            _cluster.Run(0.1);
            return _cluster.Explanation!;
        }
    }

    [Fact]
    public void A_member_whose_service_failed_keeps_its_other_partitions_and_receives_none_for_ten_minutes()
    {
        CountMoves(() => Start("a", Balanced, 8));
        CountMoves(() => Start("b", Balanced, 8));
        Assert.Equal(2, CountMoves(() => Fail("b", count: 2)));

        _cluster.Run(595 - Settled);
        Assert.Equal([6, 2], _cluster.Shares(Orders));
        Assert.Equal(2, CountMoves(() => _cluster.Run(5)));
    }

    [Fact]
    public void One_restart_after_a_service_failure_is_forgiven_but_not_a_second()
    {
        CountMoves(() => Start("a", Balanced, 8));
        CountMoves(() => Start("b", Balanced, 8));

        FailAndRestart();
        Assert.Equal([4, 4], _cluster.Shares(Orders));

        FailAndRestart();
        Assert.Equal([8], _cluster.Shares(Orders));

        _cluster.Run(600);
        Assert.Equal([4, 4], _cluster.Shares(Orders));

        void FailAndRestart()
        {
            Fail("b", count: 1);
            _cluster.Stop("b");
            Start("b", Balanced, 8);
            _cluster.Run(120);
        }
    }

    [Theory]
    [InlineData("ab", 4)]
    [InlineData("abc", 6)]
    [InlineData("abc", 7)]
    public void A_partition_that_fails_everywhere_does_not_keep_moving_healthy_ones(string members, int count)
    {
        CountMoves(() => members.ToList().ForEach(member => Start($"{member}", Balanced, count)));

        Assert.Equal(8, CountMoves(() => FailFirstPartition(times: 8)));
        Assert.All(_cluster.Promotions, promotion => Assert.Equal("orders.0", promotion.Election));
    }

    [Theory]
    [InlineData(0, 3)]
    [InlineData(1, 9)]
    public void A_new_member_receives_its_share_while_a_partition_keeps_failing(int priority, int share)
    {
        CountMoves(() => Array.ForEach(["a", "b"], member => Start(member, Balanced, 10)));
        FailFirstPartition(times: 2);

        Start("c", Balanced with { Priority = priority }, 10);
        FailFirstPartition(times: 4);

        Assert.Equal(share, _cluster.HeldBy("c").Keys.Count(election => election != "orders.0"));
    }

    [Fact]
    public void The_replacement_of_a_member_that_failed_all_its_partitions_receives_its_share_with_the_fewest_moves()
    {
        CountMoves(() => Array.ForEach(["a", "b", "c"], member => Start(member, Balanced, 12)));
        Fail("c", count: 4);
        _cluster.Stop("c");

        CountMoves(() => Start("d", Balanced, 12));
        _cluster.Run(TimeToLast);

        Assert.Equal([4, 4, 4], _cluster.Shares(Orders));
        Assert.Equal(4, _cluster.Promotions.Count);
    }

    [Fact]
    public void A_member_that_fails_all_its_partitions_interrupts_only_its_share_of_the_healthy_ones()
    {
        CountMoves(() => Array.ForEach(["a", "b"], member => Start(member, Balanced, 8)));
        _cluster.Promotions.Clear();

        for (var second = 0; second < 180; second++)
        {
            Fail("b", count: 8);
            _cluster.Run(1);
        }

        Assert.Equal(2, _cluster.Promotions.Count(promotion => promotion.Member == "b"));
        Assert.Equal([8], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_drain_may_move_partitions_to_a_member_whose_service_failed()
    {
        CountMoves(() => Start("a", Balanced, 8));
        CountMoves(() => Start("b", Balanced, 8));
        CountMoves(() => Fail("b", count: 4));

        _cluster.Execute(new OperatorCommand.DrainMember("a", Operator("ann", "drain")));

        Assert.Equal(8, _cluster.CountLed("b", Orders));
    }

    [Fact]
    public void A_failure_in_an_ordinary_election_does_not_keep_the_others_from_its_member()
    {
        CountMoves(() => _cluster.Start("a", settings => settings with { Registrations = [.. Jobs(Balanced.BalanceDelayMs)] }));
        CountMoves(() => _cluster.Start("b", settings => settings with { Registrations = [.. Jobs(Balanced.BalanceDelayMs)] }));

        CountMoves(() => Fail("b", count: 3));
        _cluster.Run(TimeToLast);

        Assert.Equal([3, 3], _cluster.Shares("job"));
        Assert.Distinct(_cluster.Promotions.Select(promotion => promotion.Election));
    }

    [Fact]
    public void A_member_with_a_lower_priority_receives_nothing()
    {
        CountMoves(() => Start("a"));

        Assert.Equal(0, CountMoves(() => Start("b", Balanced with { Priority = -1 })));
    }

    [Fact]
    public void A_quarantined_member_receives_nothing_until_the_quarantine_ends()
    {
        CountMoves(() => Start("a", Balanced, 2));
        Array.ForEach(
            ["orders.0", "orders.1"], election => _cluster["a"].Resign(election, 1, VacancyCause.Resigned, "resigned", 100_000));
        CountMoves(() => Start("b", Balanced, 2));
        Assert.Equal(2, _cluster.CountLed("b", Orders));

        _cluster.Run(100);
        Assert.Equal([1, 1], _cluster.Shares(Orders));
    }

    [Fact]
    public void A_member_with_a_lower_position_receives_nothing()
    {
        CountMoves(() => Start("a", Balanced, 2));
        Array.ForEach(["orders.0", "orders.1"], election => _cluster["a"].SetPosition(election, 10));
        Assert.Equal(0, CountMoves(() => Start("b", Balanced, 2)));

        Assert.Equal(1, CountMoves(() => _cluster["b"].SetPosition("orders.1", 10)));
        Assert.Equal([("orders.1", "b")], _cluster.Promotions);
    }

    [Theory]
    [InlineData(PromotionPolicy.OperatorApprovedName, null)]
    [InlineData(PromotionPolicy.WithinLimitsName, 5)]
    public void Nothing_moves_under_a_policy_that_needs_approval_or_counts_promotions(string policy, int? limit)
    {
        var registration = Balanced with { Policy = new PromotionPolicy { Name = policy, MostPromotions = limit } };
        Assert.Equal(4, CountMoves(() => Start("a", registration, 4)));

        Assert.Equal(0, CountMoves(() => Start("b", registration, 4)));
        Assert.Equal([4], _cluster.Shares(Orders));
    }

    private static MemberSettings WithSet(MemberSettings settings, Registration registration, int count) =>
        settings with { PartitionSets = [new PartitionRegistration(registration, count)] };

    private static IEnumerable<Registration> Jobs(int? delayMs) =>
        Enumerable.Range(0, 6).Select(number => Balanced with { Election = $"job{number}", BalanceDelayMs = delayMs });

    private void Start(params string[] members) => Array.ForEach(members, member => Start(member, Balanced));

    private void Start(string member, Registration registration, int count = 64) =>
        _cluster.Start(member, settings => WithSet(settings, registration, count));

    private void Fail(string member, int count)
    {
        foreach (var (election, term) in _cluster.HeldBy(member).Take(count))
        {
            _cluster[member].Resign(election, term, VacancyCause.ServiceFailed, "failed", 30_000);
        }
    }

    /// <summary>Lets each term run for long enough that the balancer examines it.</summary>
    private void FailFirstPartition(int times)
    {
        for (var failure = 0; failure < times; failure++)
        {
            _cluster.Run(Settled);
            var election = _cluster.Log.State.Elections["orders.0"];
            _cluster[election.Leader!.Value.Member].Resign(election.Name, election.Term, VacancyCause.ServiceFailed, "failed", 30_000);
        }
    }

    /// <summary>Counts the promotions from a change until the cluster has settled.</summary>
    private int CountMoves(Action change)
    {
        _cluster.Promotions.Clear();
        change();
        _cluster.Run(Settled);
        return _cluster.Promotions.Count;
    }
}
