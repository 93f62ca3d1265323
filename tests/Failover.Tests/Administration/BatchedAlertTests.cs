using Failover.Administration;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Tests.Administration;

/// <summary>The alerts of partition sets and groups are few, and still cover every lasting vacancy and every request.</summary>
public sealed class BatchedAlertTests
{
    private readonly AlertScene _scene = new();

    public BatchedAlertTests() =>
        _scene.State = _scene.State with { PartitionSets = _scene.State.PartitionSets.Add("orders", new PartitionSet("orders", 4)) };

    [Fact]
    public void A_crash_raises_one_alert_that_resolves_when_its_partitions_have_a_leader()
    {
        _scene.Lead("orders.0");
        _scene.Crash("orders.1", "orders.2", "orders.3");
        _scene.SetLastLeader("n3", "orders.1", "orders.2", "orders.3");
        Assert.Empty(_scene.Until(29));
        var alert = Assert.Single(_scene.Until(30));
        Assert.Equal((Alert.NobodyLeads, "orders", 3), (alert.Event, alert.Election, alert.Count));
        Assert.Equal("shop/orders.1-after-term-4-1000-nobody-leads", alert.Id);
        Assert.Equal(
            "orders: 1 of 4 led. No leader for at least 30 s in 3 partitions (n3 crashed): orders.1, orders.2, orders.3. " +
            "No candidate is connected. Start a replica, or check the log of one that is running. " +
            "For details, run: failover explain orders.1",
            alert.Text);

        _scene.Lead("orders.1", "orders.2");
        Assert.Empty(_scene.Until(90));

        _scene.Lead("orders.3");
        var resolution = Assert.Single(_scene.Until(91));
        Assert.Equal(Alert.LeadsAgain, resolution.Event);
        Assert.Equal("orders: 4 of 4 led. Led again: orders.1, orders.2, orders.3.", resolution.Text);
        Assert.Equal([alert.Id], resolution.Ends);
    }

    [Fact]
    public void A_resolution_names_its_keys_and_what_became_of_them()
    {
        _scene.Crash("tenant~_41cme", "tenant~gone");
        var alert = Assert.Single(_scene.Until(30));

        _scene.Remove("tenant~gone");
        Assert.Empty(_scene.Until(31));
        _scene.Lead("tenant~_41cme");

        var resolution = Assert.Single(_scene.Until(32));
        Assert.EndsWith(" Led again: tenant[\"Acme\"]. Removed: tenant~gone.", resolution.Text, StringComparison.Ordinal);
        Assert.Equal(alert.Elections, resolution.Elections);
        Assert.Equal(2, resolution.Count);
    }

    [Fact]
    public void A_failed_service_is_reported_with_the_command_that_shows_its_error()
    {
        _scene.Vacate(VacancyCause.ServiceFailed, "Password=secret", "tenant~acme");

        var alert = Assert.Single(_scene.Until(30));

        Assert.EndsWith("tenant~acme. To see the error, run: failover explain tenant~acme", alert.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", alert.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web1", "(web1 crashed): tenant~0.", "tenant~0")]
    [InlineData("web1 web1", "(web1 crashed): tenant~0, tenant~1.", "'tenant~*' --member web1")]
    [InlineData("a b c d", "(a crashed; b crashed; c crashed; 1 more): tenant~0, tenant~1, tenant~2, tenant~3.", "'tenant~*'")]
    public void Requests_are_reported_with_the_crashed_members_and_the_command(string leaders, string causes, string selection)
    {
        foreach (var (key, leader) in leaders.Split(' ').Index())
        {
            _scene.Crash($"tenant~{key}");
            _scene.SetLastLeader(leader, $"tenant~{key}");
            _scene.OpenRequest($"tenant~{key}");
        }

        var alert = Assert.Single(_scene.Until(0));

        Assert.EndsWith($"{causes} To review and decide, run: failover approve {selection}", alert.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~a")]
    [InlineData("dispatcher")]
    public void A_request_that_needs_several_operators_states_their_number(string election)
    {
        _scene.ApprovalsNeeded = 2;
        _scene.Crash(election);
        _scene.OpenRequest(election);

        Assert.Contains(". 2 operators must approve.", Assert.Single(_scene.Until(0)).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~a")]
    [InlineData("dispatcher")]
    public void A_shutdown_is_reported_as_a_shutdown(string election)
    {
        _scene.Vacate(VacancyCause.HandedOver, ReleaseReasons.Shutdown, election);
        _scene.SetLastLeader("web1", election);

        Assert.Contains("(web1 shut down)", Assert.Single(_scene.Until(30)).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~a", "data migration", "data migration")]
    [InlineData("dispatcher", "data migration", "data migration")]
    [InlineData("tenant~a", "<!here>\n", @"\u{3c}!here\u{3e}\u{0a}")]
    public void A_stopped_election_is_reported_with_its_pause(string election, string reason, string shown)
    {
        _scene.Vacate(VacancyCause.Operator, reason, election);
        _scene.SetLastLeader("web1", election);
        _scene.Pause(election, reason);

        var text = Assert.Single(_scene.Until(30)).Text;

        Assert.Contains("(web1's leadership was ended by an operator)", text, StringComparison.Ordinal);
        Assert.EndsWith(
            $". {election} is paused by alice ({shown}). To end the pause, run: failover resume {election}",
            text,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~a", "failover resume tenant~a")]
    [InlineData("tenant~a tenant~b", "failover approve tenant~b")]
    public void A_paused_request_is_not_advised_for_approval(string elections, string advice)
    {
        _scene.Crash(elections.Split(' '));
        _scene.OpenRequest(elections.Split(' '));
        _scene.Pause("tenant~a", "a move");

        Assert.EndsWith(advice, _scene.Until(30)[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "the key source is failing", "wait until the key source works", "Fix the key source first. To see where it fails")]
    [InlineData(false, "crash confirmed", "start a replica or make one eligible", "To see why")]
    public void A_request_without_a_candidate_is_not_reported_as_ready_for_approval(
        bool isSourceFailing, string cause, string step, string advice)
    {
        var failure = new KeySourceProblem { Member = "web2", Group = "tenant", Kind = KeySourceProblemKind.Failing, Since = default };
        _scene.KeySourceProblems = isSourceFailing ? [failure] : [];
        _scene.Crash("tenant~a");
        _scene.OpenRequest("tenant~a");
        _scene.LoseCandidate("tenant~a");

        Assert.Equal(
            "tenant~*: 0 of 1 led. No candidate is eligible, so promotion cannot be approved yet for 1 election " +
            $"({cause}): tenant~a. No notification follows when a candidate appears: {step}, then run 'failover approve tenant~a'. " +
            $"{advice}, run: failover explain tenant~a",
            Assert.Single(_scene.Until(0)).Text);
    }

    [Fact]
    public void A_batch_counts_its_requests_without_a_candidate()
    {
        _scene.Crash("tenant~a", "tenant~b");
        _scene.OpenRequest("tenant~a", "tenant~b");
        _scene.LoseCandidate("tenant~b");

        var text = Assert.Single(_scene.Until(0)).Text;

        Assert.Contains("No candidate is eligible in 1 of them.", text, StringComparison.Ordinal);
        Assert.EndsWith("approve tenant~b'. To review and decide, run: failover approve tenant~a", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~a tenant~b", "Only rejected or timed-out candidates remain. To see why, run: failover explain tenant~a")]
    [InlineData("tenant~b", "in 1 of them (see failover explain tenant~b). To review and decide, run: failover approve tenant~a")]
    public void A_batch_points_to_the_explanation_of_its_rejected_candidates(string rejected, string advice)
    {
        _scene.Crash("tenant~a", "tenant~b");
        _scene.OpenRequest("tenant~a", "tenant~b");
        _scene.KeepRejectedCandidate(rejected.Split(' '));

        var text = Assert.Single(_scene.Until(0)).Text;

        Assert.EndsWith(advice, text, StringComparison.Ordinal);
        Assert.DoesNotContain("eligible", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Advice_with_a_quoted_pattern_needs_no_escaping_in_JSON()
    {
        _scene.Crash("tenant~a", "tenant~b");
        _scene.OpenRequest("tenant~a", "tenant~b");
        _scene.LoseCandidate("tenant~a");
        _scene.LoseCandidate("tenant~b");

        var text = Assert.Single(_scene.Until(0)).Text;

        Assert.Contains("then approve (failover approve 'tenant~*'", text, StringComparison.Ordinal);
        Assert.DoesNotContain('"', text);
    }

    [Fact]
    public void An_incident_stays_open_while_each_new_leader_fails_at_once()
    {
        _scene.Crash("tenant~a");
        _scene.OpenRequest("tenant~a");
        var opened = Assert.Single(_scene.Until(0));

        for (var second = 20; second <= 100; second += 20)
        {
            _scene.Lead("tenant~a");
            _scene.Vacate(VacancyCause.ServiceFailed, "no schema", "tenant~a");
            Assert.Empty(_scene.Until(second));
        }

        _scene.Lead("tenant~a");
        Assert.Equal([opened.Id], Assert.Single(_scene.Until(101)).Ends);
    }

    [Theory]
    [InlineData("orders.")]
    [InlineData("tenant~")]
    public void A_reported_vacancy_does_not_hide_later_ones(string prefix)
    {
        string[] healthy = [$"{prefix}1", $"{prefix}2", $"{prefix}3"];
        _scene.Crash($"{prefix}0");
        _scene.Lead(healthy);
        var broken = Assert.Single(_scene.Until(100));

        _scene.Crash(healthy);
        Assert.Empty(_scene.Until(130));
        var outage = Assert.Single(_scene.Until(131));
        Assert.Equal(healthy, outage.Elections);
        Assert.NotEqual(broken.Id, outage.Id);

        _scene.Lead(healthy);
        var resolution = Assert.Single(_scene.Until(200));
        Assert.Equal([outage.Id], resolution.Ends);
        Assert.EndsWith("but others remain.", resolution.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("orders.")]
    [InlineData("tenant~")]
    public void A_reported_vacancy_does_not_delay_the_requests_of_other_elections(string prefix)
    {
        string[] others = [$"{prefix}1", $"{prefix}2", $"{prefix}3"];
        _scene.Crash($"{prefix}0");
        _scene.Lead(others);
        Assert.Equal(Alert.NobodyLeads, Assert.Single(_scene.Until(30)).Event);

        _scene.Crash(others);
        _scene.OpenRequest(others);

        var requests = Assert.Single(_scene.Until(31));
        Assert.Equal(Alert.RequestOpened, requests.Event);
        Assert.Equal(others, requests.Elections);
    }

    [Fact]
    public void The_first_request_is_reported_at_once_and_later_ones_after_the_batching_delay()
    {
        _scene.Crash("tenant~a", "tenant~b", "tenant~c", "tenant~d");
        _scene.OpenRequest("tenant~a");
        Assert.Equal(["tenant~a"], Assert.Single(_scene.Until(0)).Elections);

        _scene.OpenRequest("tenant~b", "tenant~c", "tenant~d");
        Assert.Empty(_scene.Until(10));
        _scene.Lead("tenant~c");
        Assert.Empty(_scene.Until(29));

        Assert.Equal(["tenant~b", "tenant~d"], Assert.Single(_scene.Until(100)).Elections);
    }

    [Fact]
    public void A_second_request_in_the_same_vacancy_is_a_new_alert()
    {
        _scene.Crash("tenant~a");
        _scene.OpenRequest("tenant~a");
        var first = Assert.Single(_scene.Until(60));

        _scene.OpenRequest("tenant~a");

        Assert.NotEqual(first.Id, Assert.Single(_scene.Until(61)).Id);
    }

    [Fact]
    public void A_restarted_member_does_not_reuse_an_id_for_more_vacancies()
    {
        _scene.Crash("tenant~a");
        var before = Assert.Single(_scene.Until(30));
        _scene.Crash("tenant~b");

        var after = Assert.Single(new AlertScene { State = _scene.State }.Until(30));

        Assert.Equal(2, after.Count);
        Assert.NotEqual(before.Id, after.Id);
    }

    [Fact]
    public void A_request_after_a_leave_is_reported_only_if_the_vacancy_lasts()
    {
        _scene.Vacate(VacancyCause.HandedOver, ReleaseReasons.Leave, "tenant~deleted", "tenant~kept");
        _scene.OpenRequest("tenant~deleted", "tenant~kept");
        Assert.Empty(_scene.Until(10));
        _scene.Remove("tenant~deleted");
        Assert.Empty(_scene.Until(29));

        var alert = Assert.Single(_scene.Until(30));

        Assert.Equal(Alert.RequestOpened, alert.Event);
        Assert.Equal(["tenant~kept"], alert.Elections);
    }

    [Theory]
    [InlineData(VacancyCause.HandedOver)]
    [InlineData(VacancyCause.Operator)]
    public void A_request_after_planned_work_is_reported_only_if_it_is_open_for_five_seconds(VacancyCause cause)
    {
        _scene.Vacate(cause, "n2 is drained by ann", "tenant~approved", "tenant~open");
        _scene.OpenRequest("tenant~approved", "tenant~open");
        Assert.Empty(_scene.Until(4));

        _scene.Lead("tenant~approved");

        Assert.Equal(["tenant~open"], Assert.Single(_scene.Until(5)).Elections);
    }

    [Theory]
    [InlineData("cus_NffrFeUfNV2Hib", "cus_NffrFeUfNV2Hib")]
    [InlineData("ann@example.com", "ann@example.com")]
    [InlineData("<users/all>", @"\u{3c}users/all\u{3e}")]
    [InlineData("@all", @"\u{40}all")]
    [InlineData("[a](b)", @"[a\u{5d}(b)")]
    [InlineData("a\"&b%c%", @"a\u{22}\u{26}b\u{25}c\u{25}")]
    public void The_text_shows_a_key_without_markup_and_the_list_has_its_stored_name(string key, string shown)
    {
        var election = new ElectionKey("tenant", key).Election;
        _scene.Crash(election);

        var alert = Assert.Single(_scene.Until(30));

        Assert.Contains($": tenant[\"{shown}\"]. No candidate", alert.Text, StringComparison.Ordinal);
        Assert.EndsWith($"run: failover explain {election}", alert.Text, StringComparison.Ordinal);
        Assert.Equal([election], alert.Elections);
    }

    [Fact]
    public void An_outage_of_50000_elections_is_one_short_alert()
    {
        _scene.Crash([.. Enumerable.Range(0, 50_000).Select(key => $"tenant~{key:d5}")]);

        var alert = Assert.Single(_scene.Until(31));

        Assert.Equal((50_000, 100), (alert.Count, alert.Elections!.Count));
        Assert.Contains("tenant~00003, tenant~00004 and 49995 more. No candidate", alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Keys_that_fail_one_after_another_are_each_covered_once_by_few_alerts_which_are_all_resolved()
    {
        string[] names = [.. Enumerable.Range(0, 300).Select(key => $"tenant~{key:d3}")];
        List<Alert> sent = [];
        for (var second = 0; second < names.Length; second++)
        {
            _scene.Crash(names[second]);
            sent.AddRange(_scene.Until(second));
        }

        sent.AddRange(_scene.Until(299 + 30 + 30));
        _scene.Lead(names);

        Assert.Equal(names, sent.SelectMany(alert => alert.Elections!));
        Assert.Equal(11, sent.Count);
        Assert.Equal(sent.Select(alert => alert.Id), Assert.Single(_scene.Until(400)).Ends);
    }
}
