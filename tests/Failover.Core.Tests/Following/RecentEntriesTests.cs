using Failover.Following;
using Failover.Serialization;

namespace Failover.Core.Tests.Following;

public sealed class RecentEntriesTests
{
    private readonly RecentEntries _recent = new(maxBytes: 1_000);
    private ClusterState _state = ClusterState.Initial;

    [Fact]
    public void A_member_without_state_gets_the_whole_state()
    {
        Apply(3);

        var update = _recent.FindUpdate(new StateQuery(null, 0, 0));

        Assert.Equal(3, CoreCodec.DecodeState(update.Snapshot!.ToArray()).Index);
        Assert.Equal(("first", 3), (update.Origin, update.Index));
    }

    [Fact]
    public void A_follower_gets_only_later_entries()
    {
        Apply(3);

        var update = _recent.FindUpdate(new StateQuery("first", 1, 0));

        Assert.Null(update.Snapshot);
        Assert.Equal([2L, 3], update.Entries.Select(entry => entry.Index));
        Assert.True(_recent.FindUpdate(new StateQuery("first", 3, 0)).IsEmpty);
    }

    [Fact]
    public void A_member_that_missed_more_than_the_buffer_holds_gets_the_whole_state()
    {
        Apply(100);

        Assert.NotNull(_recent.FindUpdate(new StateQuery("first", 1, 0)).Snapshot);
        Assert.NotEmpty(_recent.FindUpdate(new StateQuery("first", 98, 0)).Entries);
    }

    [Fact]
    public void A_lagging_member_never_rolls_back_a_follower()
    {
        Assert.True(_recent.FindUpdate(new StateQuery("first", 10, 0)).IsEmpty);

        Apply(3);

        Assert.True(_recent.FindUpdate(new StateQuery("first", 10, 0)) is { IsEmpty: true, Index: 3 });
    }

    [Fact]
    public void A_follower_of_another_history_gets_the_current_one()
    {
        Apply(3);

        Assert.NotNull(_recent.FindUpdate(new StateQuery("of a cluster that is gone", 500, 0)).Snapshot);
    }

    [Fact]
    public void A_follower_of_a_recovered_history_is_offered_nothing_of_the_replaced_one()
    {
        Apply(3);

        Assert.True(_recent.FindUpdate(new StateQuery(ClusterHistory.Branch("first", 100, "a"), 2, 0)).IsEmpty);
    }

    [Fact]
    public void After_a_snapshot_only_later_entries_are_known()
    {
        Apply(5);
        _recent.Restored(_state, raftTerm: 1);
        Apply(2);

        Assert.NotNull(_recent.FindUpdate(new StateQuery("first", 4, 0)).Snapshot);
        Assert.Equal([6L, 7], _recent.FindUpdate(new StateQuery("first", 5, 0)).Entries.Select(entry => entry.Index));
    }

    private void Apply(int entries)
    {
        for (var number = 0; number < entries; number++)
        {
            var entry = new LogEntry("a", StateBuilder.At, []) { Origin = _state.Index == 0 ? "first" : "later" };
            _state = StateMachine.Apply(_state, _state.Index + 1, 1, entry).State;
            _recent.Applied(new CommittedEntry(_state.Index, 1, CoreCodec.Encode(entry)), _state);
        }
    }
}
