using Failover.Administration;
using Failover.Audit;

namespace Failover.Tests.Administration;

/// <summary>A sink gets the oldest records that this member has anywhere.</summary>
public sealed class AuditBacklogTests
{
    private readonly AuditBacklog _backlog = new();

    [Fact]
    public void What_the_state_has_dropped_is_there_until_the_sink_has_it()
    {
        _backlog.Add(Records(1, 9));

        Assert.Equal([1, 2, 3], After(0, Records(8, 9)));
        Assert.Equal([1, 2, 3], After(0, Records(8, 9)));
        Assert.Equal([7, 8, 9], After(6, Records(8, 9)));
        Assert.Empty(After(9, Records(8, 9)));
    }

    [Fact]
    public void What_came_in_a_snapshot_takes_its_place_between_the_others()
    {
        _backlog.Add([.. Records(1, 2), .. Records(8, 9)]);

        Assert.Equal([1, 2], After(0, Records(5, 9)));
        Assert.Equal([5, 6, 7], After(2, Records(5, 9)));
    }

    [Fact]
    public void A_sink_that_takes_nothing_costs_no_more_memory_than_the_limit()
    {
        var records = Records(1, AuditBacklog.Length + 5);
        _backlog.Add(records);

        Assert.Equal([6, 7, 8], After(0, records[^1..]));
    }

    private static AuditRecord[] Records(int first, int last) =>
    [
        .. Enumerable.Range(first, last - first + 1).Select(number =>
            new AuditRecord { Number = number, Index = 1, RaftTerm = 1, At = default, Coordinator = "n1", Verb = "vacated" }),
    ];

    private long[] After(long number, AuditRecord[] kept) =>
        [.. _backlog.After(number, 3, new AuditTrail(kept, "", kept[^1].Number)).Select(record => record.Number)];
}
