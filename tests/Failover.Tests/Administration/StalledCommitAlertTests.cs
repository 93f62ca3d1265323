using Failover.Administration;

namespace Failover.Tests.Administration;

/// <summary>A coordinator that keeps its session, but cannot commit an entry.</summary>
public sealed class StalledCommitAlertTests
{
    private readonly AlertScene _scene = new() { HasUnappliedEntry = true };

    [Fact]
    public void It_is_reported_once_after_the_delay_and_resolved_by_the_next_commit()
    {
        Assert.Empty(_scene.Until(29));
        var alert = Assert.Single(_scene.Until(30));
        Assert.Equal((Alert.NoMajority, "shop/no-majority-after-7"), (alert.Event, alert.Id));
        Assert.StartsWith("n1 has been unable to commit changes in cluster shop for at least 30 s. ", alert.Text, StringComparison.Ordinal);
        Assert.Empty(_scene.Until(300));

        Commit();

        var over = Assert.Single(_scene.Until(310));
        Assert.Equal((Alert.MajorityAgain, "Cluster shop can commit changes again."), (over.Event, over.Text));
        Assert.Equal([alert.Id], over.Ends);
    }

    [Fact]
    public void A_coordinator_that_always_has_an_unapplied_entry_but_makes_progress_reports_nothing()
    {
        for (var second = 29; second < 300; second += 30)
        {
            Assert.Empty(_scene.Until(second));
            Commit();
        }
    }

    [Fact]
    public void The_delay_counts_from_the_entry_and_not_from_the_previous_commit()
    {
        _scene.HasUnappliedEntry = false;
        Assert.Empty(_scene.Until(99));

        _scene.HasUnappliedEntry = true;

        Assert.Empty(_scene.Until(129));
        Assert.Single(_scene.Until(130));
    }

    [Fact]
    public void A_member_that_no_longer_coordinates_does_not_report_its_unapplied_entry()
    {
        Assert.Empty(_scene.Until(29));

        _scene.Coordinator = "n2";

        Assert.Empty(_scene.Until(300));
    }

    [Fact]
    public void The_alert_stays_open_through_the_loss_of_the_role_and_of_the_session()
    {
        var alert = Assert.Single(_scene.Until(30));

        _scene.Coordinator = null;
        Assert.Empty(_scene.Until(32));
        _scene.HasSession = false;
        Assert.Empty(_scene.Until(300));

        (_scene.Coordinator, _scene.HasSession) = ("n2", true);
        Commit();
        Assert.Equal([alert.Id], Assert.Single(_scene.Until(400)).Ends);
    }

    [Fact]
    public void The_alert_is_resolved_when_the_next_coordinator_has_replaced_the_entry()
    {
        var alert = Assert.Single(_scene.Until(30));

        (_scene.Coordinator, _scene.HasUnappliedEntry) = ("n2", false);

        Assert.Equal([alert.Id], Assert.Single(_scene.Until(31)).Ends);
    }

    [Fact]
    public void A_session_that_ends_before_the_alert_is_reported_after_its_own_delay()
    {
        Assert.Empty(_scene.Until(1));

        _scene.HasSession = false;

        Assert.Empty(_scene.Until(31));
        Assert.StartsWith("n1 has had no session", Assert.Single(_scene.Until(300)).Text, StringComparison.Ordinal);
    }

    private void Commit() => _scene.State = _scene.State with { Index = _scene.State.Index + 1 };
}
