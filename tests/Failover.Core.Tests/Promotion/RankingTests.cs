using Failover.Promotion;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Promotion;

public sealed class RankingTests
{
    private readonly FakeCandidateTracker _facts = new();

    [Fact]
    public void Candidates_are_ranked_by_name_when_all_else_is_equal() => AssertOrder(ThreeCandidates(), "a", "b", "c");

    [Fact]
    public void The_coordinator_is_ranked_behind_its_equals()
    {
        _facts.Coordinator = "a";
        AssertOrder(ThreeCandidates(), "b", "c", "a");
    }

    [Fact]
    public void Fewer_leaderships_come_before_the_coordinator_rule()
    {
        _facts.Coordinator = "a";
        _facts.Leaderships["b"] = 2;
        _facts.Leaderships["c"] = 1;
        AssertOrder(ThreeCandidates(), "a", "c", "b");
    }

    [Fact]
    public void A_higher_position_comes_before_fewer_leaderships()
    {
        _facts.Positions["c"] = 10;
        _facts.Leaderships["c"] = 5;
        AssertOrder(ThreeCandidates(), "c", "a", "b");
    }

    [Fact]
    public void Priority_comes_first()
    {
        _facts.Positions["a"] = 10;
        var builder = ThreeCandidates().Apply(new Command.Register(Id("b"), [new Registration("e", 1, PromotionPolicy.Automatic)]));
        AssertOrder(builder, "b", "a", "c");
    }

    [Fact]
    public void A_starved_candidate_is_ranked_behind_its_equals_whatever_they_lead()
    {
        _facts.Starved.Add("a");
        _facts.Coordinator = "b";
        _facts.Leaderships["c"] = 5;
        AssertOrder(ThreeCandidates(), "b", "c", "a");
    }

    [Fact]
    public void Priority_and_position_come_before_starvation()
    {
        _facts.Starved.UnionWith(["b", "c"]);
        _facts.Positions["c"] = 10;
        var builder = ThreeCandidates().Apply(new Command.Register(Id("b"), [new Registration("e", 1, PromotionPolicy.Automatic)]));
        AssertOrder(builder, "b", "c", "a");
    }

    [Fact]
    public void A_leader_that_was_unhealthy_ranks_behind_its_equals_for_that_vacancy_only()
    {
        _facts.Leaderships["c"] = 5;
        var builder = ThreeCandidates();
        AssertOrder(builder.RunTerm("a", 70, VacancyCause.Unhealthy), "b", "c", "a");
        AssertOrder(builder.Lead("b"), "a", "b", "c");
        AssertOrder(builder.Apply(new Command.Vacate("e", 2, VacancyCause.HandedOver, null, 0)), "a", "b", "c");
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 10)]
    public void A_leader_that_was_unhealthy_keeps_the_rank_of_its_priority_or_position(int priority, long position)
    {
        _facts.Positions["c"] = position;
        var builder = ThreeCandidates().Apply(new Command.Register(Id("c"), [new Registration("e", priority, PromotionPolicy.Automatic)]));
        AssertOrder(builder.RunTerm("c", 70, VacancyCause.Unhealthy), "c", "a", "b");
    }

    [Fact]
    public void Members_whose_service_failed_rank_last_with_the_oldest_failure_first()
    {
        _facts.Leaderships["c"] = 5;
        var builder = ThreeCandidates();
        AssertOrder(builder.RunTerm("b", 31).RunTerm("a", 31), "c", "b", "a");
        AssertOrder(builder.RunTerm("c", 31).RunTerm("b", 3_600), "a", "c", "b");
    }

    [Fact]
    public void Position_and_starvation_come_before_service_failures()
    {
        _facts.Positions["b"] = 10;
        _facts.Starved.Add("c");
        AssertOrder(ThreeCandidates().RunTerm("a", 31).RunTerm("b", 31), "b", "a", "c");
    }

    [Theory]
    [InlineData(VacancyCause.CrashConfirmed)]
    [InlineData(VacancyCause.HandedOver)]
    public void Another_cause_ends_the_run_of_service_failures(VacancyCause cause)
    {
        var builder = ThreeCandidates().RunTerm("a", 31).RunTerm("b", 31, cause);
        AssertOrder(builder, "a", "b", "c");
        AssertOrder(builder.RunTerm("c", 31), "a", "b", "c");
    }

    [Fact]
    public void A_request_proposes_a_busy_member_rather_than_one_whose_service_failed()
    {
        _facts.Leaderships["c"] = 5;
        var builder = ThreeCandidates().RunTerm("a", 31).RunTerm("b", 31).Under(Approved());

        var decision = PromotionRules.Decide(builder.State, builder.Election, Ranking.Of(builder.State, builder.Election, _facts));

        Assert.Equal(Id("c"), Assert.IsType<PromotionDecision.RequestApproval>(decision).Session);
    }

    [Theory]
    [InlineData(0, "c")]
    [InlineData(10, "a")]
    public void A_request_proposes_the_least_busy_standby_unless_the_recovered_leader_is_ahead(long position, string proposed)
    {
        _facts.Positions["a"] = position;
        _facts.Leaderships["b"] = 5;
        _facts.Leaderships["c"] = 4;
        var builder = ThreeCandidates().RunTerm("a", 70, VacancyCause.Unhealthy).Under(Approved());

        var decision = PromotionRules.Decide(builder.State, builder.Election, Ranking.Of(builder.State, builder.Election, _facts));

        Assert.Equal(Id(proposed), Assert.IsType<PromotionDecision.RequestApproval>(decision).Session);
    }

    [Fact]
    public void Every_exclusion_carries_its_reason()
    {
        _facts.Reasons["a"] = IneligibilityReason.NoRecentAcknowledgement;
        AssertExcluded(ThreeCandidates(), "it receives no messages from the coordinator");
        _facts.Reasons.Clear();

        AssertExcluded(ThreeCandidates().Apply(new Command.CloseSession(Id("a"), VacancyCause.Goodbye, "bye")), "it has no session");
        AssertExcluded(ThreeCandidates().Apply(new Command.Drain("a", By("k"))), "it is drained by ann");
        AssertExcluded(ThreeCandidates().Apply(new Command.Depose(Id("a"), null, By("k"))), "it is deposed");
        AssertExcluded(ThreeCandidates().Apply(new Command.SetFitness(Id("a"), "disk")), "it is unhealthy: disk");
        AssertExcluded(
            ThreeCandidates().Apply(new Command.OpenSession(Session("a", 2))), "its current process has not registered for the election");
        AssertExcluded(
            ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, VacancyCause.Resigned, null, 100)),
            "it is quarantined: resigned");
    }

    [Fact]
    public void The_automatic_policy_promotes_the_best_and_waits_without_one()
    {
        var state = ThreeCandidates().State;
        var decision = PromotionRules.Decide(state, state.Elections["e"], Ranking.Of(state, state.Elections["e"], _facts));
        Assert.Equal(new PromotionDecision.Promote(Id("a")), decision);

        Assert.IsType<PromotionDecision.Wait>(PromotionRules.Decide(state, state.Elections["e"], new Ranking([], [])));
    }

    [Theory]
    [InlineData("c", "c")]
    [InlineData(null, "b")]
    [InlineData("gone", "a")]
    public void A_handover_prefers_its_target_then_another_member_then_the_best(string? target, string promoted)
    {
        var builder = ThreeCandidates().Lead("a")
            .Apply(new Command.BeginHandOver("e", 1, target, By("k")), new Command.Vacate("e", 1, VacancyCause.HandedOver, null, 0));
        var election = builder.State.Elections["e"];

        var decision = PromotionRules.Decide(builder.State, election, Ranking.Of(builder.State, election, _facts));
        Assert.Equal(new PromotionDecision.Promote(Id(promoted)), decision);
    }

    private void AssertOrder(StateBuilder builder, params string[] members) =>
        Assert.Equal(members, Ranking.Of(builder.State, builder.State.Elections["e"], _facts).Eligible.Select(candidate => candidate.Session.Member));

    private void AssertExcluded(StateBuilder builder, string reason)
    {
        var ranking = Ranking.Of(builder.State, builder.State.Elections["e"], _facts);
        Assert.Equal(("a", reason), (Assert.Single(ranking.Excluded).Member, ranking.Excluded[0].Reason));
        Assert.Equal(["b", "c"], ranking.Eligible.Select(candidate => candidate.Session.Member));
    }
}
