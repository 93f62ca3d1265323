using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>Which member sends which alert about a single election or the majority, and when.</summary>
public sealed class AlertWatchTests
{
    private readonly AlertScene _scene = new();

    public AlertWatchTests() => _scene.Crash("orders");

    [Fact]
    public void The_coordinator_reports_a_lasting_vacancy_once()
    {
        Assert.Empty(_scene.Until(29));
        var reported = Assert.Single(_scene.Until(30));
        Assert.Equal("shop/orders-after-term-4-1000", reported.Id);
        Assert.Equal(
            "orders has had no leader for at least 30 s (crash confirmed). " +
            "No candidate is connected. Start a replica, or check the log of one that is running. " +
            "For details, run: failover explain orders",
            reported.Text);
        Assert.Null(reported.Elections);
        Assert.Empty(_scene.Until(100));

        // The receiver is also notified of the new leader and the resolved alerts. The next vacancy is a new event.
        _scene.Lead("orders");
        var over = Assert.Single(_scene.Until(102));
        Assert.Equal((Alert.LeadsAgain, "n2 leads orders again, in term 5."), (over.Event, over.Text));
        Assert.Equal([reported.Id], over.Ends);
        _scene.Crash("orders");
        Assert.Empty(_scene.Until(132));
        Assert.NotEqual(reported.Id, Assert.Single(_scene.Until(133)).Id);
    }

    [Fact]
    public void A_leadership_between_two_evaluations_ends_one_vacancy_and_begins_another()
    {
        var reported = Assert.Single(_scene.Until(30));

        _scene.Lead("orders");
        _scene.Crash("orders");

        // The first incident stays open until the second has been opened.
        Assert.Empty(_scene.Until(60));
        var sent = _scene.Until(61);
        Assert.Equal([Alert.NobodyLeads, Alert.LeadsAgain], sent.Select(alert => alert.Event));
        Assert.Equal([reported.Id], sent[1].Ends);
        Assert.Equal("The reported vacancy of orders has ended, but another has begun.", sent[1].Text);
    }

    [Fact]
    public void A_request_without_a_candidate_is_reported_once_with_both_steps()
    {
        _scene.OpenRequest("orders");
        var withCandidate = _scene.State;
        _scene.LoseCandidate("orders");

        Assert.Equal(
            "orders has no leader (crash confirmed). No candidate is eligible, so promotion request 1 cannot be approved yet. " +
            "No notification follows when a candidate appears: start a replica or make one eligible, " +
            "then run 'failover approve orders'. To see why, run: failover explain orders",
            Assert.Single(_scene.Until(0)).Text);

        _scene.State = withCandidate;
        Assert.Empty(_scene.Until(100));
    }

    [Theory]
    [InlineData(RequestTimeoutAction.Escalate, "yet. No notification follows when a candidate appears: start a replica")]
    [InlineData(RequestTimeoutAction.Promote, "yet. First start a replica")]
    [InlineData(RequestTimeoutAction.Withdraw, "yet. First start a replica")]
    public void A_further_notification_is_ruled_out_only_if_no_timeout_replaces_the_request(RequestTimeoutAction action, string expected)
    {
        _scene.SetPolicy("orders", new(PromotionPolicy.OperatorApprovedName, RequestTimeoutMs: 40_000, OnRequestTimeout: action));
        _scene.OpenRequest("orders");
        _scene.LoseCandidate("orders");

        Assert.Contains(expected, Assert.Single(_scene.Until(0)).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("orders", true, "orders has had no leader for at least 1 min 15 s (crash confirmed).")]
    [InlineData("tenant~a", true, "No leader for at least 1 min 15 s in 1 election")]
    [InlineData("orders", false, "no session in cluster shop for at least 1 min 15 s.")]
    public void A_delay_above_a_minute_is_stated_in_minutes_and_seconds(string election, bool hasSession, string expected)
    {
        var scene = new AlertScene(delaySeconds: 75) { HasSession = hasSession };
        scene.Crash(election);

        Assert.Contains(expected, Assert.Single(scene.Until(75)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rejected_candidate_is_neither_named_nor_reported_as_absent()
    {
        _scene.OpenRequest("orders");
        _scene.KeepRejectedCandidate("orders");

        Assert.Equal(
            "orders has no leader (crash confirmed), and promotion request 1 proposes no candidate. " +
            "Only rejected or timed-out candidates remain. To see why, run: failover explain orders",
            Assert.Single(_scene.Until(0)).Text);
    }

    [Fact]
    public void A_request_and_its_escalation_name_the_command_and_state_the_number_of_operators_once()
    {
        const string Advice = "n3 is proposed. 2 operators must approve. To review and decide, run: failover approve orders";
        _scene.ApprovalsNeeded = 2;
        _scene.OpenRequest("orders");
        Assert.EndsWith(Advice, Assert.Single(_scene.Until(0)).Text, StringComparison.Ordinal);

        _scene.Escalate("orders");
        Assert.EndsWith(Advice, Assert.Single(_scene.Until(1)).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "for at least 30 s. Check its log, and whether a majority of the voters is available.")]
    [InlineData("n2 and n3 are not responding.", "for at least 30 s. n2 and n3 are not responding.")]
    [InlineData("No member to join: <!here>", @"for at least 30 s. No member to join: \u{3c}!here\u{3e}")]
    public void A_lost_majority_is_reported_with_its_cause_if_that_is_known(string? outage, string ending)
    {
        _scene.HasSession = false;
        _scene.Outage = outage;

        var alert = Assert.Single(_scene.Until(30));

        Assert.Equal("shop/no-majority-after-7", alert.Id);
        Assert.EndsWith(ending, alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_that_opens_when_a_candidate_appears_is_reported_after_the_vacancy()
    {
        Assert.Equal(Alert.NobodyLeads, Assert.Single(_scene.Until(100)).Event);

        _scene.OpenRequest("orders");

        Assert.Equal(Alert.RequestOpened, Assert.Single(_scene.Until(101)).Event);
    }

    [Fact]
    public void An_abandoned_voter_alerts_at_once_and_only_once()
    {
        _scene.HasSession = false;
        _scene.Abandonment = "The cluster was recovered.";

        var alert = Assert.Single(_scene.Until(0));

        Assert.Equal((Alert.HistoryAbandoned, "The cluster was recovered."), (alert.Event, alert.Text));
        Assert.Empty(_scene.Until(300));
    }

    [Theory]
    [InlineData(35, 1)]
    [InlineData(89, 1)]
    [InlineData(90, 0)]
    public void The_next_coordinator_repeats_an_alert_unless_its_predecessor_had_time_to_send_it(int changeAt, int repeated)
    {
        _scene.Coordinator = "n2";
        Assert.Empty(_scene.Until(changeAt));

        _scene.Coordinator = "n1";
        Assert.Equal(repeated, _scene.Until(200).Count);

        _scene.Lead("orders");
        Assert.Equal(["shop/orders-after-term-4-1000"], Assert.Single(_scene.Until(201)).Ends);
    }

    [Fact]
    public void Coordinators_that_change_quickly_are_not_assumed_to_have_sent_an_alert()
    {
        for (var second = 25; second <= 200; second += 25)
        {
            _scene.Coordinator = _scene.Coordinator == "n2" ? "n3" : "n2";
            Assert.Empty(_scene.Until(second));
        }

        _scene.Coordinator = "n1";

        Assert.Single(_scene.Until(201));
    }

    [Fact]
    public void A_new_coordinator_sends_an_alert_that_may_be_missing_before_it_resolves_it()
    {
        _scene.Coordinator = "n2";
        _scene.Until(35);

        _scene.Coordinator = "n1";
        _scene.Lead("orders");

        Assert.Equal([Alert.NobodyLeads, Alert.LeadsAgain], _scene.Until(36).Select(alert => alert.Event));
    }

    [Fact]
    public void An_alert_that_was_never_sent_is_not_resolved()
    {
        Assert.Empty(_scene.Until(29));
        _scene.Lead("orders");
        Assert.Empty(_scene.Until(100));
    }

    [Fact]
    public void The_resolution_of_a_request_ends_only_the_alerts_that_were_sent()
    {
        _scene.Until(1);
        _scene.OpenRequest("orders");
        var opened = Assert.Single(_scene.Until(60));
        _scene.Escalate("orders");
        var escalated = Assert.Single(_scene.Until(61));
        _scene.Lead("orders");

        Assert.Equal(["shop/request-1-1002", "shop/request-1-1002-escalated"], Assert.Single(_scene.Until(62)).Ends);
        Assert.Equal((Alert.RequestOpened, Alert.RequestEscalated), (opened.Event, escalated.Event));
    }

    [Fact]
    public void A_vacancy_that_lasts_after_a_rejection_is_reported()
    {
        _scene.OpenRequest("orders");
        Assert.Single(_scene.Until(60));

        _scene.Reject("orders");

        Assert.Empty(_scene.Until(90));
        Assert.Equal(Alert.NobodyLeads, Assert.Single(_scene.Until(91)).Event);
    }

    [Fact]
    public void A_member_that_is_not_the_coordinator_resolves_only_its_own_alerts()
    {
        var own = Assert.Single(_scene.Until(30));
        _scene.Coordinator = "n2";
        _scene.Crash("reports");
        Assert.Empty(_scene.Until(200));

        _scene.Lead("orders", "reports");

        Assert.Equal([own.Id], Assert.Single(_scene.Until(201)).Ends);
    }

    [Fact]
    public void The_alert_of_a_removed_election_is_resolved()
    {
        var sent = Assert.Single(_scene.Until(30));
        _scene.Remove("orders");

        Assert.Equal([sent.Id], Assert.Single(_scene.Until(90)).Ends);
    }

    [Fact]
    public void Without_a_majority_a_member_reports_only_its_own_outage()
    {
        Assert.Single(_scene.Until(39));
        _scene.HasSession = false;
        Assert.Empty(_scene.Until(69));
        var reported = Assert.Single(_scene.Until(79));
        Assert.Equal("shop/no-majority-after-7", reported.Id);

        // The vacancy is the same as before.
        _scene.HasSession = true;
        var over = Assert.Single(_scene.Until(89));
        Assert.Equal(Alert.MajorityAgain, over.Event);
        Assert.Equal([reported.Id], over.Ends);

        // A second outage is a new event, so a receiver that deduplicates must not drop it.
        _scene.HasSession = false;
        _scene.State = _scene.State with { Index = 9 };
        Assert.Equal("shop/no-majority-after-9", Assert.Single(_scene.Until(120)).Id);
    }

    [Fact]
    public void A_member_that_has_ended_its_own_session_reports_an_outage_only_if_its_shutdown_hangs()
    {
        _scene.IsStopping = true;
        _scene.HasSession = false;

        Assert.Empty(_scene.Until(299));
        Assert.Equal(Alert.NoMajority, Assert.Single(_scene.Until(300)).Event);
    }

    [Fact]
    public void A_shutdown_does_not_delay_the_report_of_an_earlier_outage()
    {
        _scene.HasSession = false;
        Assert.Empty(_scene.Until(10));
        _scene.IsStopping = true;

        Assert.Equal(Alert.NoMajority, Assert.Single(_scene.Until(30)).Event);
    }

    [Fact]
    public void A_majority_that_returns_just_before_the_alert_is_not_reported()
    {
        _scene.HasSession = false;
        Assert.Empty(_scene.Until(29));

        _scene.HasSession = true;

        Assert.Empty(_scene.Until(30));
    }
}
