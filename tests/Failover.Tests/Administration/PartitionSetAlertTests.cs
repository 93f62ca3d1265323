using Failover.Administration;
using Failover.Operations;

namespace Failover.Tests.Administration;

public sealed class PartitionSetAlertTests
{
    private readonly AlertWatch _watch = new(TimeSpan.FromSeconds(30));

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

    private IReadOnlyList<Alert> Evaluate(int seconds, params string?[] leaders)
    {
        var set = new PartitionSet("orders", leaders.Length);
        ElectionStatus[] elections =
        [
            .. set.Partitions.Zip(leaders, (partition, leader) => new ElectionStatus
            {
                Name = partition.Election,
                Partition = partition,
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
