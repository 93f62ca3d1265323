using Failover.Chaos.Checks;
using TaskDispatch.Records;
using static Failover.Chaos.Tests.Lines;

namespace Failover.Chaos.Tests;

public sealed class ClusterViewTests
{
    private static readonly Dictionary<string, int?> Running = new() { ["a"] = 1, ["b"] = 1 };

    private static readonly RecordLine[] Settled =
    [
        Started("a", 1), Started("b", 1), Seen("a", 10, 1, "a"), Seen("b", 10, 1, "a"), Began("a", 11, 1), Act("a", 100, 1),
    ];

    [Fact]
    public void Members_that_see_the_same_active_leader_agree() => Assert.Null(Disagreement(Settled));

    [Fact]
    public void A_history_without_a_leader_is_detected() => Assert.Equal("Nobody ever led.", Disagreement(Started("a", 1)));

    [Fact]
    public void A_member_that_does_not_run_is_detected() =>
        Assert.Equal("Not running: b.", View(Settled).Disagreement(new Dictionary<string, int?> { ["a"] = 1, ["b"] = null }, 0));

    [Fact]
    public void A_member_that_sees_a_vacancy_is_detected() =>
        Assert.Equal("Not aware of a in term 1: b.", Disagreement([.. Settled, Seen("b", 200, 1, null)]));

    [Fact]
    public void A_restarted_member_that_has_seen_nothing_is_detected() =>
        Assert.Equal(
            "Not aware of a in term 1: b.",
            View([.. Settled, Started("b", 200, process: 2)]).Disagreement(new Dictionary<string, int?> { ["a"] = 1, ["b"] = 2 }, 0));

    [Fact]
    public void A_leader_that_has_ended_is_detected() =>
        Assert.Equal("a, the leader in term 1, does not act.", Disagreement([.. Settled, Ended("a", 200, 1)]));

    [Fact]
    public void A_leader_that_has_not_acted_since_is_detected() =>
        Assert.Equal("a, the leader in term 1, does not act.", View(Settled).Disagreement(Running, 150_000_000));

    private static string? Disagreement(params RecordLine[] lines) => View(lines).Disagreement(Running, 50_000_000);

    private static ClusterView View(params RecordLine[] lines)
    {
        var view = new ClusterView();
        foreach (var line in lines)
        {
            view.Take(line);
        }

        return view;
    }
}
