using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

/// <summary>Which member sends which alert, and when.</summary>
public sealed class AlertWatchTests
{
    private static readonly TimeSpan AlertDelay = TimeSpan.FromSeconds(30);

    private readonly AlertWatch _watch = new(AlertDelay);

    [Fact]
    public void The_coordinator_reports_a_lasting_vacancy_once()
    {
        Assert.Empty(Evaluate(0, coordinator: "n1"));
        Assert.Empty(Evaluate(29, coordinator: "n1"));
        var reported = Assert.Single(Evaluate(30, coordinator: "n1"));
        Assert.Equal("shop/orders-after-term-4-1000", reported.Id);
        Assert.Equal("orders has had no leader for 32 s (crash confirmed).", reported.Text);
        Assert.Empty(Evaluate(31, coordinator: "n1"));

        // The receiver is also notified of the new leader and the resolved alerts. The next vacancy is a new event.
        var over = Assert.Single(Evaluate(32, coordinator: "n1", leader: "n2"));
        Assert.Equal((Alert.LeadsAgain, "n2 leads orders again, in term 4."), (over.Event, over.Text));
        Assert.Equal([reported.Id], over.Ends);
        Assert.Empty(Evaluate(32.5, coordinator: "n1", leader: "n2"));
        Assert.Empty(Evaluate(33, coordinator: "n1"));
        Assert.Single(Evaluate(63, coordinator: "n1"));
    }

    [Fact]
    public void An_abandoned_voter_alerts_at_once_and_only_once()
    {
        var status = new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n2",
            HasSession = false,
            Index = 7,
            Members = [],
            Elections = [],
            AuditCount = 0,
            AuditHead = "",
        };

        var alert = Assert.Single(_watch.Evaluate(status, TimeSpan.Zero, "The cluster was recovered."));

        Assert.Equal((Alert.HistoryAbandoned, "The cluster was recovered."), (alert.Event, alert.Text));
        Assert.Empty(_watch.Evaluate(status, 10 * AlertDelay, "The cluster was recovered."));
    }

    [Fact]
    public void The_next_coordinator_sends_an_alert_that_its_predecessor_had_no_time_to_send()
    {
        Assert.Empty(Evaluate(0, coordinator: "n2"));
        Assert.Empty(Evaluate(35, coordinator: "n2"));
        Assert.Single(Evaluate(40, coordinator: "n1"));
    }

    [Fact]
    public void The_next_coordinator_does_not_repeat_an_alert_that_its_predecessor_had_time_to_send()
    {
        Assert.Empty(Evaluate(0, coordinator: "n2"));
        Assert.Empty(Evaluate(30 + AlertWatch.Window.TotalSeconds, coordinator: "n2"));
        Assert.Empty(Evaluate(200, coordinator: "n1"));
    }

    [Fact]
    public void An_alert_that_was_never_sent_is_not_resolved()
    {
        Assert.Empty(Evaluate(0, coordinator: "n1"));
        Assert.Empty(Evaluate(29, coordinator: "n1", leader: "n2"));
    }

    [Fact]
    public void Only_the_coordinator_reports_a_new_leader()
    {
        Assert.Empty(Evaluate(0, coordinator: "n2"));
        Assert.Empty(Evaluate(31, coordinator: "n2"));
        Assert.Empty(Evaluate(32, coordinator: "n2", leader: "n2"));
    }

    [Fact]
    public void The_alert_of_a_removed_election_is_resolved()
    {
        Assert.Empty(Evaluate(0, coordinator: "n1"));
        var sent = Assert.Single(Evaluate(30, coordinator: "n1"));
        var status = new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = "n1",
            HasSession = true,
            Index = 8,
            Members = [],
            AuditCount = 0,
            AuditHead = "",
            Elections = [],
        };

        Assert.Equal([sent.Id], Assert.Single(_watch.Evaluate(status, TimeSpan.FromSeconds(31))).Ends);
        Assert.Empty(_watch.Evaluate(status, TimeSpan.FromSeconds(90)));
    }

    [Fact]
    public void Without_a_majority_a_member_reports_only_its_own_outage()
    {
        Assert.Empty(Evaluate(0, coordinator: "n1"));
        Assert.Single(Evaluate(30, coordinator: "n1"));
        Assert.Empty(Evaluate(40, coordinator: null, hasSession: false));
        var reported = Assert.Single(Evaluate(70, coordinator: null, hasSession: false));
        Assert.Equal("shop/no-majority-after-7", reported.Id);

        // The vacancy is the same as before.
        var over = Assert.Single(Evaluate(80, coordinator: "n2"));
        Assert.Equal(Alert.MajorityAgain, over.Event);
        Assert.Equal([reported.Id], over.Ends);

        // A second outage is a new event, so a receiver that deduplicates must not drop it.
        Assert.Empty(Evaluate(90, coordinator: null, hasSession: false, index: 9));
        Assert.Equal("shop/no-majority-after-9", Assert.Single(Evaluate(120, coordinator: null, hasSession: false, index: 9)).Id);
    }

    private IReadOnlyList<Alert> Evaluate(double seconds, string? coordinator, string? leader = null, bool hasSession = true, long index = 7) => _watch.Evaluate(
        new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = coordinator,
            HasSession = hasSession,
            Index = index,
            Members = [],
            AuditCount = 0,
            AuditHead = "",
            Elections =
            [
                new ElectionStatus
                {
                    Name = "orders",
                    Term = 4,
                    Leader = leader is null ? null : new LeaderInfo(leader, 1, null, new Dictionary<string, string>()),
                    Cause = VacancyCause.CrashConfirmed,
                    Since = DateTimeOffset.FromUnixTimeSeconds(1000),
                    DetectionMs = leader is null ? 2_000 : null,
                    Policy = new PromotionPolicy(),
                    Candidates = [],
                    History = [],
                },
            ],
        },
        TimeSpan.FromSeconds(seconds));
}
