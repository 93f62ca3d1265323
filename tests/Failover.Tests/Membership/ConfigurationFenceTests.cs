using System.Buffers;
using System.Collections.Immutable;
using Failover.Elections;
using Failover.Following;
using Failover.Membership;
using Failover.Operations;
using Failover.Serialization;
using Failover.Storage;

namespace Failover.Tests.Membership;

/// <summary>Entries after the end of a configuration are ignored (docs/design/membership.md).</summary>
public sealed class ConfigurationFenceTests
{
    private readonly ClusterStateMachine _machine = new();
    private readonly ActiveConfiguration _first = ActiveConfiguration.AtStart("a", stored: null, startsAsNonVoter: false);
    private readonly List<FinalSnapshot> _ended = [];

    [Fact]
    public void Nothing_is_applied_after_the_end_of_a_configuration_from_an_entry_or_a_snapshot()
    {
        var listed = new ConfigurationFence(_machine, _first, _ended.Add);
        listed.Apply(new LogPosition(1, 1), Change(2, "a", "b"));
        Assert.True(listed.IsOver);

        listed.Apply(new LogPosition(2, 1), Change(3, "a"));
        listed.Restore(new LogPosition(9, 1), CoreCodec.Encode(ClusterState.Initial with { Index = 9 }));

        var taken = Assert.Single(_ended);
        Assert.Equal((1, 1), (taken.Index, taken.RaftTerm));
        Assert.Equal(["a", "b"], taken.Voters.Names);
        Assert.Equal(1, StateCodec.Decode(taken.State).Index);
        Assert.Equal(1, _machine.State.Index);
    }

    [Fact]
    public void A_captured_state_is_encoded_later_and_lacks_later_entries()
    {
        var fence = new ConfigurationFence(_machine, _first, _ended.Add);
        var encodings = 0;
        _machine.SnapshotTaken += _ => encodings++;

        var encode = fence.CaptureSnapshot();
        Assert.Equal(0, encodings);
        fence.Apply(new LogPosition(1, 1), Change(2, "a", "b"));

        Assert.Equal(0, StateCodec.Decode(encode()).Index);
    }

    [Fact]
    public void The_next_log_begins_at_the_index_of_the_state_even_if_a_snapshot_claims_a_later_one()
    {
        var sender = new ClusterStateMachine();
        sender.Apply(new LogPosition(4, 1), Change(2, "a", "b"));

        new ConfigurationFence(_machine, _first, _ended.Add).Restore(
            new LogPosition(6, 1), sender.CreateSnapshot());

        Assert.Equal(4, Assert.Single(_ended).Index);
    }

    [Fact]
    public void The_final_state_is_encoded_without_a_second_copy()
    {
        var state = OldState.Create(Enumerable.Range(0, 1_000).Select(number => $"e{number}"));
        var fence = new ConfigurationFence(_machine, _first, _ended.Add);
        fence.Restore(new LogPosition(state.Index, 1), CoreCodec.Encode(state));
        var change = Change(2, "a", "b");

        // The serializer's short-lived objects are not copies, so one encoding is the baseline.
        var start = GC.GetAllocatedBytesForCurrentThread();
        var length = new EncodedState(_machine.State).ToSequence().Length;
        var encoding = GC.GetAllocatedBytesForCurrentThread() - start;
        fence.Apply(new LogPosition(state.Index + 1, 1), change);
        var ending = GC.GetAllocatedBytesForCurrentThread() - start - encoding;

        Assert.InRange(ending, 0, encoding + (length / 2));
        Assert.True(Assert.Single(_ended).State.ToArray().AsSpan().SequenceEqual(CoreCodec.Encode(_machine.State)));
    }

    [Fact]
    public void A_state_from_a_peer_is_not_copied()
    {
        _machine.Apply(new LogPosition(1, 1), Change(2, "a", "b"));
        var received = new EncodedState(_machine.State).ToSequence();

        var state = PeerState.Read(new StateUpdate { Snapshot = new EncodedState(received) }, ClusterState.Initial, "a");

        Assert.True(state!.Snapshot.State.FirstSpan.Overlaps(received.FirstSpan));
    }

    [Theory]
    [InlineData(false, "a")]
    [InlineData(true, null)]
    public void Only_a_voter_can_report_that_this_member_is_missing_from_its_cluster(bool isNonVoter, string? missing)
    {
        _machine.Apply(new LogPosition(1, 1), Change(2, "a", "b"));
        var response = new StateUpdate { Snapshot = new EncodedState(_machine.State), IsNonVoter = isNonVoter };

        Assert.Equal(missing, PeerState.Read(response, ClusterState.Initial, "a")!.Missing?.Name);
    }

    private static byte[] Change(long generation, params ImmutableArray<string> members)
    {
        var by = new OperatorNote("ann", "a test", $"to {generation}", "password");
        var next = new VoterList(generation, [.. members.Select(member => new Voter(member, $"{member}:1"))], by);
        return CoreCodec.Encode(new LogEntry("a", DateTimeOffset.UnixEpoch, [new Command.ChangeVoters(["a", "b", "c"], next)]));
    }
}
