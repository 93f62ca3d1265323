namespace Failover.Core.Tests.Coordination;

/// <summary>Entries stay small enough that applying one does not cost a lease.</summary>
public sealed class EntrySizerTests
{
    private readonly EntrySizer _sizer = new(TimeSpan.FromMilliseconds(3_200));

    [Theory]
    [InlineData(0, new[] { 64, 128, 256, 500, 500 })]
    [InlineData(1, new[] { 64, 100, 100, 100, 100 })]
    [InlineData(50, new[] { 16, 16, 16, 16, 16 })]
    public void The_limit_follows_the_cost_of_a_promotion(int millisecondsEach, int[] expected)
    {
        var limits = expected.Select(_ =>
        {
            _sizer.Applied(_sizer.Limit, TimeSpan.FromMilliseconds(_sizer.Limit * millisecondsEach));
            return _sizer.Limit;
        });

        Assert.Equal(expected, limits.ToArray());
    }

    [Fact]
    public void A_slow_entry_with_few_promotions_changes_nothing()
    {
        var before = _sizer.Limit;

        _sizer.Applied(1, TimeSpan.FromSeconds(1));

        Assert.Equal(before, _sizer.Limit);
    }

    [Fact]
    public void The_coordinator_splits_its_promotions_by_the_limit()
    {
        var log = StateBuilder.ThreeCandidates();
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.Coordinator.CommandsPerEntry = 16;

        coordinator.Receive("a", new SessionMessage.Registrations(
            [.. Enumerable.Range(0, 40).Select(number => new Registration($"e{number}", 0, PromotionPolicy.Automatic))]));
        coordinator.Commit();
        coordinator.At(400).Coordinator.Tick(coordinator.Now);

        Assert.Equal([16, 16, 8], Enumerable.Range(0, 3).Select(_ => coordinator.Commit().Count(command => command is Command.Promote)).ToArray());
    }
}
