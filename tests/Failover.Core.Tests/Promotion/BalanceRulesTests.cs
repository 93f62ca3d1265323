using Failover.Promotion;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Promotion;

public sealed class BalanceRulesTests
{
    [Fact]
    public void Every_eligible_member_may_hold_a_leadership() => AssertHolders(ThreeCandidates().Lead("a"), "a", "b", "c");

    [Fact]
    public void A_preferred_member_gets_the_leadership_back()
    {
        var builder = ThreeCandidates().Lead("a").Apply(new Command.Register(Id("c"), [new Registration("e", 5, PromotionPolicy.Automatic)]));
        AssertHolders(builder, "c");
        AssertHolders(builder.Apply(new Command.Drain("c", By("k"))), "a", "b");
    }

    [Fact]
    public void An_ineligible_member_gets_no_leadership()
    {
        AssertHolders(ThreeCandidates().Lead("a").Apply(new Command.Drain("b", By("k"))), "a", "c");
        AssertHolders(ThreeCandidates().Lead("a").Apply(new Command.SetFitness(Id("b"), "disk")), "a", "c");
        AssertHolders(ThreeCandidates().Lead("a").Apply(new Command.CloseSession(Id("b"), VacancyCause.Goodbye, "bye")), "a", "c");
        AssertHolders(ThreeCandidates().Lead("a").Apply(new Command.OpenSession(Session("b", 2))), "a", "c");
        AssertHolders(ThreeCandidates().Lead("b").Apply(new Command.Vacate("e", 1, VacancyCause.Resigned, null, 100)).Lead("a"), "a", "c");
    }

    [Fact]
    public void A_leader_chosen_by_an_operator_stays()
    {
        var chosen = HandedOver(isRoutine: false);
        AssertLeftOut(chosen, "ann chose the leader");
        AssertLeftOut(ThreeCandidates().Apply(new Command.PromoteByOperator("e", 0, Id("b"), false, Operator("ann", "p"))), "ann chose the leader");
        AssertLeftOut(ThreeCandidates().Lead("a").Apply(new Command.SetPause("e", By("k"), null)), "paused");
        AssertLeftOut(ThreeCandidates().Lead("a").Apply(new Command.BeginHandOver("e", 1, "b", Operator("ann", "h"))), "a handover is in progress");

        // The operator's choice ends with that leadership.
        AssertHolders(chosen.Apply(new Command.Vacate("e", 2, VacancyCause.LeaseExpired, null, 0)).Lead("a"), "a", "b", "c");
    }

    [Fact]
    public void A_balancing_handover_is_not_an_operator_choice() => AssertHolders(HandedOver(isRoutine: true), "a", "b", "c");

    [Fact]
    public void Balancing_does_not_bypass_operator_approval()
    {
        AssertLeftOut(LedByA(Approved()), "promotions require approval");
        AssertLeftOut(LedByA(new PromotionPolicy { Name = "mine" }), "the policy 'mine' chooses the leader");
        AssertLeftOut(LedByA(new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, WithinLabel = "zone" }), "promotions require approval");
        AssertHolders(LedByA(new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 3 }), "a", "b", "c");
    }

    private static StateBuilder HandedOver(bool isRoutine) => ThreeCandidates().Lead("a").Apply(
        new Command.BeginHandOver("e", 1, "b", Operator("ann", "h")) { IsRoutine = isRoutine },
        new Command.Vacate("e", 1, VacancyCause.HandedOver, null, 0),
        new Command.Promote("e", 1, Id("b")));

    private static void AssertHolders(StateBuilder builder, params string[] holders)
    {
        Assert.Null(BalanceRules.WhyExcluded(builder.State, builder.Election));
        Assert.Equal(holders, BalanceRules.FindHolders(builder.State, builder.Election).Order(StringComparer.Ordinal));
    }

    private static void AssertLeftOut(StateBuilder builder, string why)
    {
        Assert.NotNull(builder.Election.Leader);
        Assert.Equal(why, BalanceRules.WhyExcluded(builder.State, builder.Election));
        Assert.Empty(BalanceRules.FindHolders(builder.State, builder.Election));
    }
}
