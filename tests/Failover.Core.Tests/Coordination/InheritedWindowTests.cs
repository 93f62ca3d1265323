using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A new coordinator inherits an automatic promotion that counts for a week.</summary>
public sealed class InheritedWindowTests
{
    private const int HourMs = 3_600_000;
    private const int WeekHours = 168;

    private readonly StateBuilder _log =
        LedByA(new PromotionPolicy(PromotionPolicy.WithinLimitsName, MostPromotions: 3, WindowMs: WeekHours * HourMs))
            .Apply(new Command.Vacate("e", 1, VacancyCause.Resigned, null, 0))
            .Lead("b");

    [Theory]
    [InlineData(-48, WeekHours)]
    [InlineData(0, WeekHours)]
    [InlineData(1, WeekHours)]
    [InlineData(25, WeekHours - 24)]
    [InlineData(WeekHours, 1)]
    public void The_promotion_is_credited_with_its_age_minus_one_hour(int ageHours, int remainingHours) =>
        AssertCountsFor(TakeOver(ageHours), term: 2, remainingHours);

    [Fact]
    public void A_promotion_that_has_left_the_window_is_forgotten_at_once()
    {
        TakeOver(WeekHours + 1);

        Assert.Empty(_log.Election.RecentTerms);
    }

    [Fact]
    public void A_promotion_whose_record_is_gone_is_credited_with_the_age_of_the_oldest_record()
    {
        for (var term = 2; _log.Election.History[0].Term <= 2; term++)
        {
            _log.Apply(
                new Command.Vacate("e", term, VacancyCause.Resigned, null, 0),
                new Command.PromoteByOperator("e", term, Id("b"), false, Operator("ann", $"{term}")));
        }

        AssertCountsFor(TakeOver(ageHours: 25), term: 2, WeekHours - 24);
    }

    [Fact]
    public void The_coordinators_own_promotion_gets_no_credit_although_its_wall_clock_was_set_back()
    {
        var coordinator = TakeOver(ageHours: 100);

        _log.Apply(new Command.Vacate("e", 2, VacancyCause.Resigned, null, 0)).Lead("c");
        coordinator.Coordinator.Applied(_log.State, _log.Events, coordinator.Now);

        AssertCountsFor(coordinator, term: 3, WeekHours);
    }

    private CoordinatorHarness TakeOver(int ageHours)
    {
        var coordinator = new CoordinatorHarness(_log);
        coordinator.Coordinator.StartCoordinating(
            CoordinatorHarness.RaftTerm, _log.State, coordinator.Now, wallClock: At.AddHours(ageHours));
        coordinator.CommitAll();
        return coordinator;
    }

    private void AssertCountsFor(CoordinatorHarness coordinator, long term, int hours)
    {
        coordinator.At((hours * HourMs) - 1).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        Assert.Contains(term, _log.Election.RecentTerms);

        coordinator.At(hours * HourMs).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        Assert.DoesNotContain(term, _log.Election.RecentTerms);
    }
}
