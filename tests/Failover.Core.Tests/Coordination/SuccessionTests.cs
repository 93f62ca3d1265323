namespace Failover.Core.Tests.Coordination;

public sealed class SuccessionTests
{
    [Theory]
    [InlineData("c", "b,a")]
    [InlineData("b", "c,a")]
    [InlineData("a", "b,c")]
    public void Voters_that_lead_nothing_campaign_first_in_name_order(string lost, string order) =>
        AssertOrder(StateBuilder.ThreeCandidates().Lead("a"), lost, order);

    [Fact]
    public void A_voter_without_a_session_campaigns_last() =>
        AssertOrder(StateBuilder.ThreeCandidates().Lead("a").Apply(new Command.CloseSession(StateBuilder.Id("b"), VacancyCause.CrashConfirmed, "gone")), "c", "a,b");

    [Fact]
    public void Unknown_members_are_ordered_by_name() => AssertOrder(new StateBuilder(), "b", "a,c");

    private static void AssertOrder(StateBuilder log, string lost, string order)
    {
        string[] members = ["c", "b", "a"];
        Assert.Equal(order.Split(','), members.Where(member => member != lost).OrderBy(member => Succession.RankOf(member, lost, members, log.State)));
        Assert.Equal([0, 1], members.Where(member => member != lost).Select(member => Succession.RankOf(member, lost, members, log.State)).Order());
    }
}
