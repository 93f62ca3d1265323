namespace Failover.Tests.Administration;

/// <summary>A group has a second incident while most of it fails, so that one broken key does not silence a later outage.</summary>
public sealed class MostOfSetAlertTests
{
    private const string First = "shop/tenant~-service-failing-e3b0c442";
    private const string Second = "shop/tenant~-mostly-failing-e3b0c442";

    private readonly ServiceAlertScene _scene = new();

    [Theory]
    [InlineData(2, 2, false)]
    [InlineData(3, 2, false)]
    [InlineData(5, 3, true)]
    [InlineData(20, 10, false)]
    [InlineData(20, 11, true)]
    public void It_opens_when_more_than_half_and_at_least_three_fail(int keys, int failing, bool opens)
    {
        Repair(1, keys);
        Break(1, failing);

        AssertSent(opens ? [First, Second] : [First]);
    }

    [Theory]
    [InlineData(20, 5)]
    [InlineData(3, 1)]
    public void It_ends_when_a_quarter_or_only_one_fail(int keys, int remaining)
    {
        Break(1, keys);
        Repair(remaining + 2, keys);
        AssertSent(First, Second);

        Repair(remaining + 1, remaining + 1);
        AssertSent(First, Second, $"ends {Second}");
        Assert.EndsWith($"Still failing: {remaining} of {keys} elections.", _scene.Sent[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_outage_is_reported_with_its_own_error_although_one_key_stays_broken()
    {
        Repair(1, 20);
        Break(1, 1);
        Assert.StartsWith("tenant~* is failing in 1 election so far.", _scene.Sent[0].Text, StringComparison.Ordinal);

        _scene.Error = "the broker is down";
        for (var outage = 0; outage < 2; outage++)
        {
            Break(2, 20);
            Assert.Matches(@"^Most of tenant~\* is failing: 20 of 20 elections so far.*the broker is down", _scene.Sent[^1].Text);
            Repair(2, 20);
        }

        Repair(1, 1);
        AssertSent(First, Second, $"ends {Second}", Second, $"ends {Second}", $"ends {First} {Second}");
        Assert.NotEqual(_scene.Sent[2].Id, _scene.Sent[4].Id);
    }

    [Fact]
    public void A_coordinator_that_restarts_between_the_thresholds_resolves_it()
    {
        Break(1, 20);
        Repair(9, 20);
        _scene.Restart("n1");
        Repair(2, 8);

        AssertSent(First, Second, First, $"ends {Second}");
    }

    [Fact]
    public void A_coordinator_that_starts_between_the_thresholds_still_reports_a_larger_outage()
    {
        Repair(1, 20);
        Break(1, 8);
        _scene.Restart("n1");
        Break(9, 20);

        AssertSent(First, First, Second);
    }

    [Fact]
    public void The_first_resolution_ends_it_if_no_coordinator_saw_it_end()
    {
        Break(1, 20);
        _scene.Stop("n1");
        Repair(2, 20);
        _scene.Restart("n1");
        Repair(1, 1);

        AssertSent(First, Second, First, $"ends {First} {Second}");
    }

    [Fact]
    public void A_new_coordinator_repeats_both_incidents_and_resolves_the_second()
    {
        Break(1, 20);
        _scene.Pass(120);
        _scene.Stop("n1");
        _scene.Coordinator = "n2";
        Repair(2, 20);

        AssertSent(First, Second, First, Second, $"ends {Second}");
    }

    private void Break(int first, int last)
    {
        Select(first, last);
        _scene.Fail(terms: 3);
        _scene.Pass(1);
    }

    private void Repair(int first, int last)
    {
        Select(first, last);
        _scene.Lead(300);
        _scene.End(VacancyCause.HandedOver);
    }

    private void Select(int first, int last) =>
        _scene.Elections = [.. Enumerable.Range(first, last - first + 1).Select(key => $"tenant~{key}")];

    private void AssertSent(params string[] expected) =>
        Assert.Equal(expected, _scene.Sent.Select(alert => alert.Ends is { } ends ? $"ends {string.Join(' ', ends)}" : alert.Id));
}
