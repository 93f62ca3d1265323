using System.Buffers;
using System.Net;
using System.Text;
using System.Text.Json;
using Failover.Elections;
using Failover.Following;
using Failover.Membership;
using Failover.Raft;
using Failover.Serialization;
using Failover.Storage;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Membership;

/// <summary>A state with full histories is sent, received and stored without further copies of it.</summary>
public sealed class StateTransferTests
{
    private static readonly ClusterState Large = StateOf(1_000);
    private static readonly byte[] LargeBytes = CoreCodec.Encode(Large);
    private static readonly StateQuery Join = new(null, 0, 1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(100)]
    public void The_pieces_have_the_bytes_that_the_serializer_writes_at_once(int elections)
    {
        var state = StateOf(elections) with { Origin = "\"snapshot\":\"<\u00e4>" };
        var update = UpdateOf(state);
        var bytes = CoreCodec.Encode(state);
        var whole = JsonSerializer.Deserialize(bytes, CoreJson.Default.ClusterSnapshot)! with
        {
            Elections = [.. state.Elections.Values.Select(ElectionSnapshotDto.Of)],
        };

        Assert.Equal(JsonSerializer.SerializeToUtf8Bytes(whole, CoreJson.Default.ClusterSnapshot), bytes);
        Assert.Equal(CoreCodec.Encode(update), StateFrames.Encode(update).SelectMany(frame => frame[1..].ToArray()).ToArray());
    }

    [Fact]
    public void A_response_is_decoded_wherever_its_chunks_end()
    {
        // Each origin gives the Base64 text a different padding.
        foreach (var origin in new[] { "a", "ab", "abc" })
        {
            var state = WithTwoTerms() with { Origin = origin };
            var bytes = CoreCodec.Encode(UpdateOf(state));
            for (var length = 1; length <= bytes.Length; length++)
            {
                var update = Decode(bytes, length);

                Assert.Equal(bytes, CoreCodec.Encode(update));
                Assert.Equal(CoreCodec.Encode(state), CoreCodec.Encode(StateCodec.Decode(update.Snapshot!.ToSequence())));
            }
        }
    }

    [Theory]
    [InlineData("""{"snapshot":"AAAAAA!AAAAA"}""")]
    [InlineData("""{"snapshot":"AAAAAAAAA"}""")]
    [InlineData("""{"snapshot":"AAAAAAAAAAAA""")]
    [InlineData("""{"snapshot":["AAAAAAAAAAAA"]}""")]
    [InlineData("""{"snapshot":"!"}""")]
    [InlineData("this is not JSON at all")]
    public void A_malformed_response_is_rejected(string text) =>
        Assert.Throws<InvalidDataException>(() => Decode(Encoding.UTF8.GetBytes(text), 16));

    [Fact]
    public void Every_property_of_a_term_is_read_and_unknown_ones_are_skipped()
    {
        var bytes = CoreCodec.Encode(WithTwoTerms());
        var later = Encoding.UTF8.GetString(bytes).Replace("\"term\":", "\"new\": {\"at\":[1]}, \"term\" : ", StringComparison.Ordinal);

        var state = CoreCodec.DecodeState(Encoding.UTF8.GetBytes(later));

        // A property that is added to the record must also be added to ElectionReader.
        var term = JsonSerializer.SerializeToElement(state.Elections["e0"].Last!, CoreJson.Default.TermRecord);
        Assert.Equal(CoreJson.Default.TermRecord.Properties.Count, term.GetPropertyCount());
        Assert.Equal(7, term.GetPropertyCount());
        Assert.Equal(bytes, CoreCodec.Encode(state));
    }

    [Theory]
    [InlineData("\"elections\":[", "\"elections\":[null,")]
    [InlineData("\"history\":[", "\"history\":[null,")]
    [InlineData("\"history\":[", "\"other\":[")]
    [InlineData("\"term\":1,", "")]
    [InlineData("\"term\":1,", "\"term\":1.5,")]
    [InlineData("\"term\":1,", "\"term\":{},")]
    public void A_malformed_history_is_rejected(string valid, string invalid)
    {
        var text = Encoding.UTF8.GetString(CoreCodec.Encode(WithTwoTerms())).Replace(valid, invalid, StringComparison.Ordinal);

        Assert.Throws<InvalidDataException>(() => CoreCodec.DecodeState(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void A_voter_encodes_only_the_frames_that_are_requested()
    {
        var recent = new RecentEntries();
        recent.Restored(StateOf(10_000), raftTerm: 1);

        var allocated = Allocated(() => Assert.Equal(2, StateFrames.Encode(recent.FindUpdate(Join)).Take(2).Count()));

        Assert.InRange(allocated, 0, 4 << 20);
    }

    [Fact]
    public void Receiving_allocates_one_copy_and_storing_none()
    {
        using var directory = new TempDirectory();
        var store = new SnapshotStore(directory.FullName);
        var sent = CoreCodec.Encode(UpdateOf(Large));
        ReadOnlySequence<byte> received = default;

        var receiving = Allocated(() => received = Decode(sent, StateFrames.ChunkLength).Snapshot!.ToSequence());
        var storing = Allocated(() => store.Save(new LogPosition(7, 1), received));

        Assert.InRange(receiving, 0, LargeBytes.Length * 5 / 4);
        Assert.InRange(storing, 0, LargeBytes.Length / 10);
        Assert.True(store.LoadNewest()!.Value.State.Span.SequenceEqual(LargeBytes));
        Assert.True(CoreCodec.Encode(StateCodec.Decode(received)).AsSpan().SequenceEqual(LargeBytes));
    }

    [Fact]
    public void The_read_back_detects_a_changed_or_longer_file()
    {
        using var directory = new TempDirectory();
        var file = directory.PathOf("file");
        File.WriteAllBytes(file, LargeBytes);

        Assert.True(DurableFile.HasContent(file, [LargeBytes.AsMemory(..5), LargeBytes.AsMemory(5..)]));
        Assert.False(DurableFile.HasContent(file, [LargeBytes.AsMemory(..^1), new byte[1]]));
        Assert.False(DurableFile.HasContent(file, [LargeBytes.AsMemory(..^1)]));
    }

    [Fact]
    public void A_snapshot_for_a_lagging_voter_is_not_copied_by_its_request()
    {
        var request = new RaftRequest.Install(3, LargeBytes);
        var parts = request.EncodeInParts();
        byte[] message = [.. parts[0].Span, .. parts[1].Span];

        Assert.True(message.AsSpan().SequenceEqual(request.Encode()));
        Assert.True(parts[1].Span.Overlaps(LargeBytes));
        Assert.True(Assert.IsType<RaftRequest.Install>(RaftRequest.Decode(message)).Snapshot.Span.Overlaps(message));
    }

    [Fact]
    public void A_decoded_state_shares_equal_names_labels_and_candidates()
    {
        var state = StateOf(6);
        var elections = state.Elections.Values.Select((election, index) => election with
        {
            Candidates = election.Candidates.Add("a", new Candidate("a", Priority: index % 3, Guid.Empty)),
        });
        var bytes = CoreCodec.Encode(state with { Elections = ElectionTable.Of(elections) });

        var decoded = CoreCodec.DecodeState(bytes);

        var (first, alike) = (decoded.Elections["e0"], decoded.Elections["e3"]);
        Assert.Same(first.Candidates, alike.Candidates);
        Assert.Same(first.Last!.Labels, alike.Last!.Labels);
        Assert.Same(first.Last.Leader.Member, alike.Last.Leader.Member);
        Assert.Equal(bytes, CoreCodec.Encode(decoded));
    }

    [Fact]
    public void A_follower_of_many_elections_catches_up_on_a_burst_in_several_responses()
    {
        var recent = new RecentEntries(maxBytes: 1_000);
        recent.Restored(Large with { Index = 0 }, raftTerm: 1);
        for (var index = 1; index <= 6; index++)
        {
            recent.Applied(new CommittedEntry(index, 1, new byte[400]), Large with { Index = index });
        }

        var first = recent.FindUpdate(new StateQuery(Large.Origin, 1, 0));
        var second = recent.FindUpdate(new StateQuery(Large.Origin, first.Index, 0));

        Assert.Equal([2L, 3, 4], first.Entries.Select(entry => entry.Index));
        Assert.Equal([5L, 6], second.Entries.Select(entry => entry.Index));
        Assert.NotNull(recent.FindUpdate(new StateQuery(Large.Origin, 0, 0)).Snapshot);
    }

    [Fact]
    public async Task A_large_transfer_waits_for_its_turn_and_does_not_time_out_while_it_makes_progress()
    {
        var time = new FakeTimeProvider();
        var timeout = TimeSpan.FromSeconds(1);
        using var turn = new SemaphoreSlim(0, 1);
        var voter = new FakeVoter("n1", UpdateOf(Large)) { OnRequest = () => time.Advance(timeout / 2) };
        await using var connection = new VoterConnection(voter, timeout, time)
        {
            Address = new IPEndPoint(IPAddress.Loopback, 0),
            IsFreshJoinAddress = false,
        };

        var request = connection.RequestAsync(Join, turn, Token);
        time.Advance(10 * timeout);
        Assert.False(request.IsCompleted);
        turn.Release();
        await request;

        Assert.True(connection.Response.Snapshot!.ToArray().AsSpan().SequenceEqual(LargeBytes));
        Assert.Equal(1, turn.CurrentCount);
    }

    private static ClusterState StateOf(int elections) => OldState.Create(Enumerable.Range(0, elections).Select(number => $"e{number}"));

    private static ClusterState WithTwoTerms()
    {
        var election = Large.Elections["e0"];
        var complete = election.History[1] with { DetectionMs = 1.5, Labels = new Dictionary<string, string> { ["history"] = "\"\u00e4" } };
        return Large with { Elections = ElectionTable.Of([election with { History = [election.History[0], complete] }]) };
    }

    private static StateUpdate UpdateOf(ClusterState state) =>
        new() { Origin = state.Origin, Index = state.Index, Snapshot = new EncodedState(state), Coordinator = "n1" };

    private static StateUpdate Decode(byte[] response, int chunkLength)
    {
        var decoder = new UpdateDecoder();
        foreach (var chunk in Chunk.Split([response], chunkLength))
        {
            decoder.Add(chunk);
        }

        return decoder.Complete();
    }

    /// <summary>Measures the second call, because the first one initializes the serializers.</summary>
    private static long Allocated(Action action)
    {
        action();
        var before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
