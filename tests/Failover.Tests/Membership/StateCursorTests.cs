using Failover.Elections;
using Failover.Following;
using Failover.Membership;
using Failover.Serialization;
using Failover.Transport;

namespace Failover.Tests.Membership;

/// <summary>A non-voting member only moves forward.</summary>
public sealed class StateCursorTests
{
    private static readonly TimeSpan Absence = TimeSpan.FromSeconds(2);
    private static readonly string Recovered = ClusterHistory.Branch("own", 100, "a");

    private readonly ManualTime _time = new();
    private readonly HistoryGuard _history = new();
    private readonly StateCursor _cursor;

    public StateCursorTests()
    {
        _cursor = new StateCursor(_history, state: null, Absence, _time);
        Enter("own");
    }

    [Theory]
    [InlineData("own", 9, false)]
    [InlineData(null, 0, false)]
    [InlineData("own", 10, true)]
    public void State_from_a_lagging_member_is_ignored(string? origin, long index, bool isAccepted) =>
        Assert.Equal(isAccepted, Accepts(origin, index));

    [Fact]
    public void The_cursor_follows_a_recovery_with_a_shorter_log_and_never_returns()
    {
        Assert.True(Accepts(Recovered, index: 3));
        Enter(Recovered);
        Miss();

        Assert.Throws<IOException>(() => Accepts("own", index: 50));

        // Not even through another cluster.
        Enter("other");
        Miss();
        Assert.Throws<IOException>(() => Accepts("own"));
    }

    [Fact]
    public void The_cursor_leaves_its_history_as_soon_as_a_handshake_reports_a_recovery()
    {
        _history.Judge(ClusterHistory.Of(Recovered), "n1");

        Assert.Throws<IOException>(() => Accepts("own"));
    }

    [Fact]
    public void The_cursor_never_returns_from_a_recovery_that_recorded_no_ancestry()
    {
        Enter("recovered-by-f416d8c", lowestTerm: 1_000_004);
        Miss();

        Assert.Throws<IOException>(() => Accepts("own"));
    }

    [Fact]
    public void An_unrelated_history_is_accepted_only_at_a_fresh_join_address_after_its_own_has_disappeared()
    {
        // A pause of this process is no evidence that its own history is gone.
        _time.Advance(10 * Absence);
        Assert.Throws<IOException>(() => Accepts("other"));

        Miss();
        Assert.Throws<IOException>(() => Accepts("other", isFreshJoinAddress: false));
        Assert.True(Accepts("other"));

        Accepts("own", index: 1);
        Assert.Throws<IOException>(() => Accepts("other"));
    }

    private bool Accepts(string? origin, long index = 10, bool isFreshJoinAddress = true) =>
        _cursor.Accepts(new StateUpdate { Origin = origin, Index = index }, "n1", isFreshJoinAddress);

    private void Enter(string origin, long lowestTerm = 0)
    {
        _history.Enter(ClusterState.Initial with { Origin = origin, LowestTerm = lowestTerm });
        _cursor.Advance(new StateUpdate { Origin = origin, Index = 10, Snapshot = EncodedState.Empty });
    }

    private void Miss()
    {
        _cursor.OnSearchFailed();
        _time.Advance(Absence);
    }
}
