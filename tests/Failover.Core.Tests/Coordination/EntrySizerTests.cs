namespace Failover.Core.Tests.Coordination;

/// <summary>Entries stay small enough that applying one does not cost a lease.</summary>
public sealed class EntrySizerTests
{
    private readonly EntrySizer _sizer = new(TimeSpan.FromMilliseconds(3_200));

    private int Limit => _sizer.LimitAt(TimeSpan.Zero);

    [Theory]
    [InlineData(0, new[] { 64, 128, 256, 500, 500 })]
    [InlineData(1, new[] { 64, 100, 100, 100, 100 })]
    [InlineData(50, new[] { 16, 16, 16, 16, 16 })]
    public void The_limit_follows_the_cost_of_a_promotion(int millisecondsEach, int[] expected)
    {
        var limits = expected.Select(_ =>
        {
            _sizer.Applied(Limit, TimeSpan.FromMilliseconds(Limit * millisecondsEach), TimeSpan.Zero);
            return Limit;
        });

        Assert.Equal(expected, limits.ToArray());
    }

    [Fact]
    public void A_slow_entry_with_few_promotions_changes_nothing()
    {
        var before = Limit;

        _sizer.Applied(1, TimeSpan.FromSeconds(1), TimeSpan.Zero);

        Assert.Equal(before, Limit);
    }

    [Theory]
    [InlineData(0, 64)]
    [InlineData(10, 16)]
    public void An_old_measurement_no_longer_counts(int seconds, int measured)
    {
        _sizer.Applied(32, TimeSpan.FromSeconds(seconds), TimeSpan.Zero);

        Assert.Equal((measured, 32), (_sizer.LimitAt(EntrySizer.MaxAge / 2), _sizer.LimitAt(EntrySizer.MaxAge)));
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
