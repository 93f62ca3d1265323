using Failover.Administration;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Tests.Administration;

public sealed class RegistrationAlertWatchTests
{
    private readonly RegistrationAlertWatch _watch = new(TimeSpan.FromSeconds(30));

    [Fact]
    public void Replicas_with_the_same_mistake_raise_one_alert_until_the_last_is_fixed()
    {
        Assert.Empty(Evaluate(0, "n1", "w1", "w2"));
        var alert = Assert.Single(Evaluate(30, "n1", "w1", "w2"));
        Assert.Equal((Alert.RegistrationRejected, "Jobs"), (alert.Event, alert.Election));
        Assert.Equal("w1 is not a candidate of Jobs: rename it. The same applies to at least 1 other registration.", alert.Text);

        Assert.Empty(Evaluate(100, "n1", "w2"));
        Assert.Empty(Evaluate(101, "n1"));
        var resolution = Assert.Single(Evaluate(111, "n1"));
        Assert.Equal(Alert.RegistrationResolved, resolution.Event);
        Assert.Equal([alert.Id], resolution.Ends);
    }

    [Fact]
    public void A_short_rejection_is_not_reported()
    {
        Assert.Empty(Evaluate(0, "n1", "w1"));
        Assert.Empty(Evaluate(29, "n1"));
        Assert.Empty(Evaluate(100, "n1"));
    }

    [Theory]
    [InlineData(31, 1)]
    [InlineData(90, 0)]
    public void A_new_coordinator_sends_only_what_its_predecessor_may_have_missed(int change, int sent)
    {
        Assert.Empty(Evaluate(0, "n2", "w1"));
        Assert.Empty(Evaluate(change, "n2", "w1"));

        Assert.Empty(Evaluate(change + 1, "n1"));
        Assert.Equal(sent, Evaluate(change + 2, "n1", "w1").Count);
    }

    [Fact]
    public void Two_short_absences_do_not_resolve_the_alert()
    {
        Assert.Empty(Evaluate(0, "n1", "w1"));
        Assert.Single(Evaluate(30, "n1", "w1"));

        Assert.Empty(Evaluate(40, "n1"));
        Assert.Empty(Evaluate(41, "n1", "w1"));
        Assert.Empty(Evaluate(100, "n1"));
    }

    [Fact]
    public void The_sender_resolves_its_alert_after_a_change_of_coordinator()
    {
        Assert.Empty(Evaluate(0, "n1", "w1"));
        var alert = Assert.Single(Evaluate(30, "n1", "w1"));

        Assert.Empty(Evaluate(40, "n2"));
        Assert.Equal([alert.Id], Assert.Single(Evaluate(50, "n2")).Ends);
    }

    private IReadOnlyList<Alert> Evaluate(int seconds, string coordinator, params string[] rejected) => _watch.Evaluate(
        new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = coordinator,
            HasSession = true,
            Index = 7,
            Members = [],
            Elections = [],
            RejectedRegistrations = [.. rejected.Select(member => new RejectedRegistration(member, "Jobs", "rename it"))],
            AuditCount = 0,
            AuditHead = "",
        },
        ClusterState.Initial,
        TimeSpan.FromSeconds(seconds));
}
