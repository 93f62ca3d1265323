using Failover.Membership;
using static Failover.VacancyCause;

namespace Failover.Tests.Administration;

/// <summary>All elections that keep losing their leader share one incident, which is independent of those for failing work.</summary>
public sealed class LeaderLossAlertTests
{
    private const string Id = "shop/leader-losses-e3b0c442";
    private const int FiveMinutes = 300;
    private const int Hour = 3_600;

    private readonly ServiceAlertScene _scene = new();

    [Theory]
    [InlineData(LeaseExpired, 75, "lease expired")]
    [InlineData(SessionReplaced, 1, "leader rejoined")]
    [InlineData(Unhealthy, FiveMinutes - 1, "leader unhealthy")]
    public void The_sixth_loss_opens_one_incident_that_a_term_of_five_minutes_resolves(VacancyCause cause, int seconds, string causeText)
    {
        _scene.RunTerms(seconds, Enumerable.Repeat(cause, 6));
        var time = _scene.TimeText;
        Assert.Empty(_scene.Sent);
        _scene.Pass(1);
        Assert.Equal(
            $"1 election keeps losing its leader. Most recently, outbox lost w3 in term 6 at {time} ({causeText}). "
                + "Check that member's log. To see the terms, run: failover elections outbox",
            Assert.Single(_scene.Sent).Text);

        _scene.RunTerms(seconds, Enumerable.Repeat(cause, 40));
        _scene.Lead(FiveMinutes - 1);
        AssertSent("n1 service-failing");
        Assert.Null(new RepeatedFailureReader(_scene.State, _scene.ClusterTime).Find(_scene.State.Elections["outbox"]));

        _scene.Pass(1);
        AssertSent("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void Other_short_terms_neither_count_nor_reset_the_count()
    {
        _scene.RunTerms(15, LeaseExpired, SessionReplaced, Unhealthy, LeaseExpired, SessionReplaced);
        _scene.RunTerms(FiveMinutes - 1, HandedOver, Goodbye, Resigned, Operator, ServiceFailed, CrashConfirmed);
        _scene.Pass(1);
        Assert.Empty(_scene.Sent);

        _scene.Expire(terms: 1);
        _scene.Pass(1);
        AssertSent("n1 service-failing");
    }

    [Fact]
    public void A_term_of_five_minutes_resets_the_count_and_its_own_loss_does_not_count()
    {
        _scene.Expire(terms: 5);
        _scene.Expire(terms: 1, FiveMinutes);
        _scene.Expire(terms: 5);
        _scene.Pass(1);

        Assert.Empty(_scene.Sent);
    }

    [Fact]
    public void A_vacancy_of_less_than_an_hour_as_under_operator_approval_neither_resets_the_count_nor_resolves_the_incident()
    {
        for (var term = 0; term < 6; term++)
        {
            _scene.Expire(terms: 1);
            _scene.Pass(Hour - 1);
        }

        AssertSent("n1 service-failing");
    }

    [Fact]
    public void An_application_that_was_switched_off_does_not_silence_the_losses_of_another()
    {
        _scene.Expire(terms: 6);
        _scene.Pass(Hour);
        AssertSent("n1 service-failing", "n1 service-resolved");
        Assert.Contains("has had no leader for an hour", _scene.Sent[1].Text, StringComparison.Ordinal);

        _scene.Elections = ["invoices"];
        _scene.Expire(terms: 6);
        _scene.Pass(1);
        Assert.Equal(["invoices"], Assert.Single(_scene.Sent.Skip(2)).Elections!);
    }

    /// <summary>The watch misses the vacancy itself, so it still remembers a loss. With 31 terms, the history begins after it.</summary>
    [Theory]
    [InlineData(6, 0)]
    [InlineData(40, 0)]
    [InlineData(40, 31)]
    public void Losses_before_a_vacancy_of_an_hour_never_count_again(int losses, int unobservedTerms)
    {
        _scene.Expire(losses);
        _scene.Pass(1);
        _scene.Skip(TimeSpan.FromSeconds(Hour));
        _scene.RunTerms(0, Enumerable.Repeat(Resigned, unobservedTerms));
        _scene.Expire(terms: 5);
        _scene.Pass(1);
        AssertSent("n1 service-failing", "n1 service-resolved");

        _scene.Expire(terms: 1);
        _scene.Pass(1);
        AssertSent("n1 service-failing", "n1 service-resolved", "n1 service-failing");
    }

    [Fact]
    public void The_incident_stays_open_when_other_short_terms_have_displaced_its_losses_from_the_history()
    {
        _scene.Expire(terms: 6);
        _scene.RunTerms(15, Enumerable.Repeat(Resigned, 40));
        AssertSent("n1 service-failing");

        _scene.Lead(FiveMinutes);
        AssertSent("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void Four_hundred_elections_share_one_incident_until_the_last_has_recovered_or_was_removed()
    {
        string[] elections = [.. Enumerable.Range(100, 200).SelectMany(number => new[] { $"job{number}", $"tenant~{number}" })];
        _scene.Elections = elections;
        _scene.Expire(terms: 7);
        _scene.Elections = ["late"];
        _scene.Expire(terms: 6);
        _scene.Elections = elections;
        _scene.Lead(FiveMinutes + 1);

        var alert = Assert.Single(_scene.Sent);
        Assert.Equal(400, alert.Count);
        Assert.Equal(elections.Order(StringComparer.Ordinal).Take(100), alert.Elections);
        Assert.StartsWith("400 elections keep losing their leaders. Most recently, job100 lost w3", alert.Text, StringComparison.Ordinal);

        Remove("late");
        _scene.Pass(1);
        AssertSent("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void An_election_that_is_recreated_between_two_evaluations_does_not_inherit_the_losses()
    {
        _scene.Expire(terms: 7);
        Remove("outbox");
        _scene.Lead(1);

        AssertSent("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void Exceptions_during_the_incident_have_their_own_notification_and_resolution()
    {
        _scene.Expire(terms: 6);
        _scene.Fail(terms: 3);
        _scene.Expire(terms: 1, seconds: 60);
        Assert.Equal(
            ["* service-failing", "outbox service-failing", "outbox service-resolved"],
            _scene.Sent.Select(alert => $"{alert.Election} {alert.Event}"));
        Assert.Contains(_scene.Error, _scene.Sent[1].Text, StringComparison.Ordinal);
        Assert.DoesNotContain(Id, _scene.Sent[2].Ends!);

        _scene.Lead(FiveMinutes);
        Assert.Equal([Id], Assert.Single(_scene.Sent.Skip(3)).Ends!);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_new_coordinator_repeats_the_incident_and_resolves_it(bool hasJustStarted)
    {
        _scene.Expire(terms: 50);
        _scene.Stop("n1");
        _scene.Coordinator = "n2";
        if (hasJustStarted)
        {
            _scene.Restart("n2");
        }

        _scene.Expire(terms: 10);
        _scene.Lead(FiveMinutes);

        AssertSent("n1 service-failing", "n2 service-failing", "n2 service-resolved");
    }

    [Fact]
    public void A_new_coordinator_sends_the_alert_that_its_predecessor_missed()
    {
        _scene.Stop("n1");
        _scene.Expire(terms: 6);
        _scene.Pass(1);
        _scene.Coordinator = "n2";
        _scene.Lead(FiveMinutes);

        AssertSent("n2 service-failing", "n2 service-resolved");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-400)]
    public void Neither_a_restart_nor_one_more_loss_reopens_a_resolved_incident(int clockStepDays)
    {
        _scene.Expire(terms: 6);
        _scene.Lead(FiveMinutes);
        _scene.ClusterTime += TimeSpan.FromDays(clockStepDays);
        _scene.Restart("n1");
        _scene.Pass(1);
        _scene.End(LeaseExpired);
        _scene.Lead(1);

        AssertSent("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void A_second_incident_is_reported_and_its_resolution_has_another_id()
    {
        _scene.Expire(terms: 6);
        _scene.RunTerms(FiveMinutes, HandedOver);
        _scene.Expire(terms: 6);
        _scene.Lead(FiveMinutes);

        AssertSent("n1 service-failing", "n1 service-resolved", "n1 service-failing", "n1 service-resolved");
        Assert.NotEqual(_scene.Sent[1].Id, _scene.Sent[3].Id);
    }

    [Fact]
    public void A_year_with_twelve_random_expiries_a_day_is_not_reported()
    {
        var random = new Random(1);
        var start = _scene.ClusterTime;
        var expiries = Enumerable.Range(0, 365 * 12).Select(number => start.AddDays((number / 12) + random.NextDouble())).Order();
        foreach (var expiry in expiries)
        {
            _scene.Lead(1);
            _scene.Skip(expiry > _scene.ClusterTime ? expiry - _scene.ClusterTime : TimeSpan.Zero);
            _scene.End(LeaseExpired);
            _scene.Pass(1);
        }

        Assert.Equal(365 * 12, _scene.State.Elections["outbox"].Term);
        Assert.Empty(_scene.Sent);
    }

    private void Remove(string election) => _scene.State = _scene.State with { Elections = _scene.State.Elections.Without(election) };

    private void AssertSent(params string[] expected)
    {
        Assert.Equal(expected, _scene.Sent.Select(alert => $"{alert.Member} {alert.Event}"));
        Assert.All(_scene.Sent, alert => Assert.Equal([Id], alert.Ends ?? [alert.Id]));
    }
}
