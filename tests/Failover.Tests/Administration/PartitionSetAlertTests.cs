using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

public sealed class PartitionSetAlertTests
{
    private readonly AlertWatch _watch = new(TimeSpan.FromSeconds(30));
    private bool _isGroup;

    [Fact]
    public void A_set_raises_one_alert_that_resolves_when_all_partitions_have_a_leader()
    {
        Assert.Empty(Evaluate(0, "n1", null, null, null));
        var alert = Assert.Single(Evaluate(30, "n1", null, null, null));
        Assert.Equal((Alert.NobodyLeads, "orders"), (alert.Event, alert.Election));
        Assert.StartsWith("orders: 1 of 4 led; n1 1. ", alert.Text, StringComparison.Ordinal);

        Assert.Empty(Evaluate(31, "n1", "n2", null, null));
        Assert.Empty(Evaluate(90, null, "n2", "n2", null));

        var resolution = Assert.Single(Evaluate(91, "n1", "n2", "n2", "n1"));
        Assert.Equal((Alert.LeadsAgain, "orders: 4 of 4 led; n1 2, n2 2."), (resolution.Event, resolution.Text));
        Assert.Equal([alert.Id], resolution.Ends);
    }

    [Fact]
    public void A_group_raises_one_alert_like_a_set()
    {
        _isGroup = true;
        Assert.Empty(Evaluate(0, "n1", null, null));

        var alert = Assert.Single(Evaluate(30, "n1", null, null));

        Assert.StartsWith("orders~*: 1 of 3 led; n1 1. The group has been incomplete", alert.Text, StringComparison.Ordinal);
        Assert.Equal([alert.Id], Assert.Single(Evaluate(31, "n1")).Ends);
    }

    private IReadOnlyList<Alert> Evaluate(int seconds, params string?[] leaders)
    {
        var set = new PartitionSet("orders", leaders.Length);
        ElectionStatus[] elections =
        [
            .. set.Partitions.Zip(leaders, (partition, leader) => new ElectionStatus
            {
                Name = _isGroup ? $"orders~{partition.Index}" : partition.Election,
                Partition = _isGroup ? null : partition,
                Term = 1,
                Leader = leader is null ? null : new LeaderInfo(leader, 1, null, new Dictionary<string, string>()),
                Cause = VacancyCause.CrashConfirmed,
                Since = DateTimeOffset.UnixEpoch,
                Policy = PromotionPolicy.Automatic,
                Candidates = [],
                History = [],
            }),
        ];
        var status = new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = "n1",
            HasSession = true,
            Index = 7,
            Members = [],
            Elections = elections,
            PartitionSets = PartitionSetStatus.Summarize(elections),
            AuditCount = 0,
            AuditHead = "",
        };
        return _watch.Evaluate(status, TimeSpan.FromSeconds(seconds));
    }
}
