using Failover.Administration;
using Failover.Audit;

namespace Failover.Tests.Administration;

/// <summary>A sink gets the oldest records that this member still has.</summary>
public sealed class AuditBacklogTests
{
    private readonly AuditBacklog _backlog = new();

    [Fact]
    public void Records_evicted_from_the_state_are_kept_until_the_sink_has_them()
    {
        _backlog.Add(Records(1, 9));

        Assert.Equal([1, 2, 3], After(0, Records(8, 9)));
        Assert.Equal([1, 2, 3], After(0, Records(8, 9)));
        Assert.Equal([7, 8, 9], After(6, Records(8, 9)));
        Assert.Empty(After(9, Records(8, 9)));
    }

    [Fact]
    public void Records_from_a_snapshot_are_merged_in_order()
    {
        _backlog.Add([.. Records(1, 2), .. Records(8, 9)]);

        Assert.Equal([1, 2], After(0, Records(5, 9)));
        Assert.Equal([5, 6, 7], After(2, Records(5, 9)));
    }

    [Fact]
    public void A_stalled_sink_uses_no_more_memory_than_the_limit()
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
