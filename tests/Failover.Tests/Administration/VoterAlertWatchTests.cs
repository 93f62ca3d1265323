using Failover.Administration;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests.Administration;

public sealed class VoterAlertWatchTests
{
    private VoterAlertWatch _watch = new(TimeSpan.FromSeconds(30));

    [Fact]
    public void The_coordinator_reports_a_lasting_outage_once_and_then_its_end()
    {
        Assert.Empty(Evaluate(0));
        Assert.Empty(Evaluate(29));
        var alert = Assert.Single(Evaluate(30));
        Assert.Equal((Alert.VoterDown, "n3"), (alert.Event, alert.Voter));
        Assert.Equal(
            "Voter n3 of cluster shop has been down for at least 30 s. No more voters may fail: the next failure stops the cluster.",
            alert.Text);
        Assert.Empty(Evaluate(31));

        var resolution = Assert.Single(Evaluate(32, isUp: true));
        Assert.Equal(Alert.VoterUp, resolution.Event);
        Assert.Equal("Voter n3 of cluster shop is up again: 3 of 3 voters up, 1 may fail.", resolution.Text);
        Assert.Equal([alert.Id], resolution.Ends);

        // A receiver that deduplicates must not drop the next outage.
        Assert.Empty(Evaluate(40, incarnation: 2));
        Assert.NotEqual(alert.Id, Assert.Single(Evaluate(70, incarnation: 2)).Id);
    }

    [Fact]
    public void A_quick_restart_is_not_reported()
    {
        Assert.Empty(Evaluate(0));
        Assert.Empty(Evaluate(10, isUp: true));
        Assert.Empty(Evaluate(100, isUp: true));
    }

    [Fact]
    public void A_later_coordinator_resolves_its_predecessors_alert_without_repeating_it()
    {
        Assert.Empty(Evaluate(0, coordinator: "n2"));
        Assert.Empty(Evaluate(90, coordinator: "n2"));
        Assert.Empty(Evaluate(91));
        Assert.Equal(Alert.VoterUp, Assert.Single(Evaluate(92, isUp: true)).Event);
    }

    [Fact]
    public void A_new_coordinator_sends_the_alert_that_its_predecessor_may_have_missed()
    {
        Assert.Empty(Evaluate(0, coordinator: "n2"));
        Assert.Empty(Evaluate(30, coordinator: "n2"));
        Assert.Equal(Alert.VoterDown, Assert.Single(Evaluate(31)).Event);
    }

    [Fact]
    public void The_sender_resolves_its_alert_after_a_lost_majority_and_a_change_of_coordinator()
    {
        Assert.Empty(Evaluate(0));
        var alert = Assert.Single(Evaluate(30));
        Assert.Empty(Evaluate(40, coordinator: null));
        Assert.Equal([alert.Id], Assert.Single(Evaluate(50, coordinator: "n2", isUp: true)).Ends);
    }

    [Fact]
    public void A_delay_above_a_minute_is_stated_in_minutes_and_seconds()
    {
        _watch = new VoterAlertWatch(TimeSpan.FromSeconds(75));

        Assert.Empty(Evaluate(0));
        Assert.Contains("down for at least 1 min 15 s.", Assert.Single(Evaluate(75)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Removing_the_voter_resolves_the_alert()
    {
        Assert.Empty(Evaluate(0));
        Assert.Single(Evaluate(30));
        Assert.StartsWith("n3 is no longer a voter", Assert.Single(Evaluate(40, isVoter: false)).Text, StringComparison.Ordinal);
    }

    private static MemberStatus Member(string name, bool isUp = true) =>
        new() { Name = name, ClusterAddress = "", Session = isUp ? new SessionId(name, 1) : null };

    private IReadOnlyList<Alert> Evaluate(
        int seconds, string? coordinator = "n1", bool isUp = false, bool isVoter = true, long incarnation = 1) => _watch.Evaluate(
        new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = coordinator,
            HasSession = coordinator is not null,
            Index = 7,
            Members = [Member("n1"), Member("n2"), Member("n3", isUp) with { IsJoined = !isVoter }],
            Elections = [],
            AuditCount = 0,
            AuditHead = "",
        },
        new ClusterState
        {
            Members = ClusterState.Initial.Members.Add("n3", new MemberState { Name = "n3", LastIncarnation = incarnation }),
        },
        TimeSpan.FromSeconds(seconds));
}
