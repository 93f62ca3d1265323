using Failover.Administration;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Tests.Administration;

public sealed class KeySourceAlertWatchTests
{
    private readonly KeySourceAlertWatch _watch = new(TimeSpan.FromSeconds(30));

    [Theory]
    [InlineData(KeySourceProblemKind.Failing, "key-source-failing", "key-source-resolved", "is failing on w1, w2 (IOException).")]
    [InlineData(KeySourceProblemKind.Failing, "key-source-failing", "key-source-resolved", "Do not restart the replicas meanwhile")]
    [InlineData(KeySourceProblemKind.Emptied, "key-list-empty", "key-list-resolved", "returned an empty list on w1, w2.")]
    public void A_group_has_one_alert_until_its_last_member_recovers(KeySourceProblemKind kind, string opened, string resolved, string text)
    {
        var (first, second) = (Problem("w1", 0) with { Kind = kind }, Problem("w2", 5) with { Kind = kind });
        Assert.Empty(Evaluate(0, first));
        Assert.Empty(Evaluate(29, first, second));

        var alert = Assert.Single(Evaluate(30, first, second));
        Assert.Equal((opened, "tenant~*", $"shop/tenant-{opened}-0"), (alert.Event, alert.Election, alert.Id));
        Assert.Contains(text, alert.Text, StringComparison.Ordinal);
        Assert.Null(alert.Ends);

        Assert.Empty(Evaluate(100, second));
        Assert.Empty(Evaluate(101));
        var resolution = Assert.Single(Evaluate(111));
        Assert.Equal(resolved, resolution.Event);
        Assert.Equal([alert.Id], resolution.Ends);
        Assert.EndsWith("The group has no keys.", resolution.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Short_failures_do_not_add_up()
    {
        for (var second = 0; second < 100; second += 5)
        {
            Assert.Empty(Evaluate(second, Problem("w1", second)));
            Assert.Empty(Evaluate(second + 1));
        }
    }

    [Fact]
    public void A_failure_that_returns_in_the_same_session_has_another_id()
    {
        Evaluate(0, Problem("w1", 0));
        var first = Assert.Single(Evaluate(30, Problem("w1", 0)));
        Evaluate(31);
        Evaluate(41);

        Evaluate(50, Problem("w1", 50));

        Assert.NotEqual(first.Id, Assert.Single(Evaluate(80, Problem("w1", 50))).Id);
    }

    private static KeySourceProblem Problem(string member, int since) => new()
    {
        Member = member,
        Group = "tenant",
        Kind = KeySourceProblemKind.Failing,
        Since = DateTimeOffset.FromUnixTimeSeconds(since),
        ErrorType = "IOException",
    };

    private IReadOnlyList<Alert> Evaluate(int seconds, params KeySourceProblem[] problems) => _watch.Evaluate(
        new ClusterStatus
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = "n1",
            HasSession = true,
            Index = 7,
            Members = [],
            Elections = [],
            KeySourceProblems = problems,
            AuditCount = 0,
            AuditHead = "",
        },
        ClusterState.Initial,
        TimeSpan.FromSeconds(seconds));
}
