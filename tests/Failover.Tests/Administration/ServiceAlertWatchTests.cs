using System.Text.Json.Nodes;
using Failover.Administration;
using Failover.Audit;
using Failover.Membership;
using static Failover.VacancyCause;

namespace Failover.Tests.Administration;

/// <summary>Work that keeps failing is one incident, whichever members report it.</summary>
public sealed class ServiceAlertWatchTests
{
    private readonly ServiceAlertScene _scene = new();

    [Theory]
    [InlineData(10, 60)]
    [InlineData(15, 60)]
    [InlineData(31, 62)]
    [InlineData(100, 200)]
    [InlineData(301, 602)]
    public void The_third_failure_opens_one_incident_that_a_lasting_term_resolves(int failsAfter, int lastsAfter)
    {
        _scene.Fail(terms: 3, failsAfter);
        var time = _scene.TimeText;
        Assert.Empty(_scene.Sent);
        _scene.Pass(1);
        _scene.Fail(terms: 70, failsAfter);
        _scene.Pass(3_600);
        _scene.Lead(lastsAfter - 1);
        Assert.Equal(
            $"The work of outbox keeps failing, most recently at {time} on w3 in term 3: {_scene.Error}. "
                + "To see its terms, run: failover elections outbox",
            Assert.Single(_scene.Sent).Text);

        _scene.Pass(1);
        AssertSentForOneId("n1 service-failing", "n1 service-resolved");
        Assert.Equal("The work of outbox has stopped failing: w2 leads in term 74.", _scene.Sent[1].Text);
    }

    [Fact]
    public void A_brief_outage_is_not_reported()
    {
        _scene.Fail(terms: 3, seconds: 1);
        _scene.Pass(30);
        _scene.Lead(120);

        Assert.Empty(_scene.Sent);
    }

    [Fact]
    public void Slow_failures_are_reported_only_for_an_ordinary_election_and_do_not_fail_the_check()
    {
        _scene.Elections = ["outbox", "tenant~acme"];
        _scene.Fail(terms: 3, seconds: 600);
        _scene.Lead(1);

        Assert.Equal("outbox", Assert.Single(_scene.Sent).Election);
        Assert.All(_scene.Status.Elections, election => Assert.Null(election.RepeatedFailure));
        Assert.Equal([_scene.Error, null], _scene.Status.Elections.Select(election => election.PeriodicFailure?.Error));
    }

    [Fact]
    public void A_process_that_crashes_whenever_it_leads_is_reported()
    {
        _scene.RunTerms(10, CrashConfirmed, CrashConfirmed, CrashConfirmed);
        _scene.Lead(1);

        Assert.StartsWith("The process that leads outbox keeps crashing", Assert.Single(_scene.Sent).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HandedOver, Goodbye, HandedOver, Goodbye)] // A rolling deployment.
    [InlineData(CrashConfirmed, LeaseExpired, HandedOver, CrashConfirmed)] // The demo, if its coordinator also leads.
    [InlineData(CrashConfirmed, CrashConfirmed, HandedOver, Goodbye)] // Getting started.
    public void Deployments_and_tutorials_are_not_reported(VacancyCause first, VacancyCause second, VacancyCause third, VacancyCause last)
    {
        _scene.RunTerms(3, first, second, third, last);
        _scene.Lead(120);

        Assert.Empty(_scene.Sent);
    }

    [Fact]
    public void A_new_coordinator_repeats_its_predecessors_alert_once_because_it_may_be_undelivered()
    {
        _scene.Fail(terms: 10);
        ReplaceCoordinator();
        _scene.Fail(terms: 40);
        _scene.Lead(120);

        AssertSentForOneId("n1 service-failing", "n2 service-failing", "n2 service-resolved");
    }

    [Fact]
    public void A_coordinator_that_regains_its_role_does_not_repeat_its_own_alert()
    {
        _scene.Fail(terms: 10);
        _scene.Coordinator = "n2";
        _scene.Fail(terms: 10);
        _scene.Coordinator = "n1";
        _scene.Fail(terms: 10);

        AssertSentForOneId("n1 service-failing", "n2 service-failing");
    }

    [Fact]
    public void A_process_that_starts_after_the_history_has_rolled_over_continues_the_incident()
    {
        _scene.Fail(terms: 50);
        _scene.Restart("n1");
        _scene.Lead(120);

        AssertSentForOneId("n1 service-failing", "n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void A_new_coordinator_sends_the_alert_that_its_predecessor_missed()
    {
        _scene.Stop("n1");
        _scene.Fail(terms: 4);
        ReplaceCoordinator();
        _scene.Lead(120);

        AssertSentForOneId("n2 service-failing", "n2 service-resolved");
    }

    [Fact]
    public void A_new_coordinator_sends_the_resolution_that_its_predecessor_missed()
    {
        _scene.Fail(terms: 3);
        _scene.Lead(59);
        _scene.Stop("n1");
        _scene.Pass(2);
        ReplaceCoordinator();
        _scene.Pass(120);

        AssertSentForOneId("n1 service-failing", "n2 service-resolved");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-400)]
    public void A_restart_does_not_reopen_an_old_incident(int clockStepDays)
    {
        _scene.Fail(terms: 3);
        _scene.Lead(61);
        _scene.ClusterTime += TimeSpan.FromDays(clockStepDays);
        _scene.Restart("n1");
        _scene.Pass(120);

        AssertSentForOneId("n1 service-failing", "n1 service-resolved");
    }

    [Fact]
    public void A_second_incident_is_reported_and_its_resolution_has_another_id()
    {
        _scene.Fail(terms: 3);
        _scene.RunTerms(600, HandedOver);
        _scene.Fail(terms: 3);
        _scene.Lead(60);

        AssertSentForOneId("n1 service-failing", "n1 service-resolved", "n1 service-failing", "n1 service-resolved");
        Assert.NotEqual(_scene.Sent[1].Id, _scene.Sent[3].Id);
    }

    [Fact]
    public void A_member_without_a_session_resolves_nothing()
    {
        _scene.Fail(terms: 3);
        _scene.Lead(1);
        _scene.HasSession = false;
        _scene.Pass(600);

        AssertSentForOneId("n1 service-failing");
    }

    [Fact]
    public void A_group_has_one_incident_until_its_last_failing_key_is_removed()
    {
        _scene.Elections = [.. Enumerable.Range(0, 200).Select(key => $"tenant~healthy{key}")];
        _scene.Lead(1);
        string[] keys = [.. Enumerable.Range(100, 150).Select(key => $"tenant~{key}")];
        _scene.Elections = keys;
        _scene.Fail(terms: 4);
        _scene.Elections = ["tenant~late"];
        _scene.Fail(terms: 3);
        _scene.Elections = keys;
        _scene.Lead(120);

        var alert = Assert.Single(_scene.Sent);
        Assert.Equal(150, alert.Count);
        Assert.Equal(keys.Take(100), alert.Elections);
        Assert.StartsWith("tenant~* is failing in 150 elections so far. The work of tenant~100 ", alert.Text, StringComparison.Ordinal);

        _scene.State = _scene.State with { Elections = _scene.State.Elections.Without("tenant~late") };
        _scene.Pass(1);
        Assert.Contains(alert.Id, Assert.Single(_scene.Sent.Skip(1)).Ends!);
        Assert.Equal("The work of tenant~* has stopped failing: 350 of 350 led.", _scene.Sent[1].Text);
    }

    [Theory]
    [InlineData("https://hooks.example/on-call", "text")]
    [InlineData("https://chat.googleapis.com/v1/spaces/a", "text")]
    [InlineData("https://discord.com/api/webhooks/a", "content")]
    [InlineData("https://a.logic.azure.com/workflows/a", "attachments")]
    public void Every_body_format_has_the_error_as_short_plain_text(string address, string field)
    {
        _scene.Error = $"28P01 <!channel> @everyone {new string('%', 900)}";
        _scene.Fail(terms: 4);

        var shown = JsonNode.Parse(WebhookBody.Create(new Uri(address), Assert.Single(_scene.Sent)))![field]!;
        var text = (shown is JsonArray cards ? cards[0]!["content"]!["body"]![0]!["text"]! : shown).GetValue<string>();

        Assert.Contains(@"28P01 \u{3c}!channel\u{3e} \u{40}everyone", text, StringComparison.Ordinal);
        Assert.InRange(text.Length, 500, 700);
    }

    [Theory]
    [InlineData("Host=db;Password=a b;Port=1", "Host=db;Password=(hidden);Port=1")]
    [InlineData("PWD = 'a;b';Port=1", "PWD =(hidden);Port=1")]
    [InlineData("amqp://app:a@b@mq/shop is down", "amqp://(hidden)mq/shop is down")]
    [InlineData("password authentication failed for user \"app\"", "password authentication failed for user \"app\"")]
    public void Credentials_in_an_error_are_masked(string error, string quoted) => Assert.Equal(quoted, AlertText.QuoteError(error));

    [Fact]
    public void The_cluster_clock_does_not_depend_on_the_members_wall_clock()
    {
        var time = new ManualTime();
        var at = time.GetUtcNow().AddHours(-5);
        var record = new AuditRecord { Number = 1, Index = 1, RaftTerm = 1, At = at, Coordinator = "n1", Verb = "promoted" };
        var clock = new ClusterClock(AuditTrail.Empty.Append(record), time);

        time.Advance(TimeSpan.FromSeconds(7));

        Assert.Equal(at.AddSeconds(7), clock.Now);
    }

    private void ReplaceCoordinator()
    {
        _scene.Stop("n1");
        _scene.Coordinator = "n2";
    }

    private void AssertSentForOneId(params string[] expected)
    {
        Assert.Equal(expected, _scene.Sent.Select(alert => $"{alert.Member} {alert.Event}"));
        Assert.Single(_scene.Sent.SelectMany(alert => alert.Ends ?? [alert.Id]).Distinct());
    }
}
