using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>Safety rule 10 for the log of one member; the test acts as Raft.</summary>
public sealed class DurableLogTests : IAsyncDisposable
{
    private readonly RaftTestCluster _cluster = new(1);
    private readonly ListMachine _machine = new();
    private Exception? _failure;
    private long _freeSpace = long.MaxValue;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_entry_truncated_in_transit_is_rejected_and_earlier_ones_are_kept()
    {
        await using var log = await OpenAsync();
        var whole = FakeEntries.Whole(1, "whole");
        var other = FakeEntries.Whole(1, "cut short").Content;

        foreach (var length in Enumerable.Range(0, other.Length))
        {
            var cut = new FakeEntries.Entry(1, other[..length], other.Length);
            await Assert.ThrowsAsync<InvalidDataException>(() => AppendAsync(log, 1, new FakeEntries(cut)));
        }

        // Even when the length was changed as well.
        var changed = new FakeEntries.Entry(1, other[..^1], null);
        await Assert.ThrowsAsync<InvalidDataException>(() => AppendAsync(log, 1, new FakeEntries(whole, changed)));
        Assert.Equal(0, log.Storage.LastEntryIndex);
        Assert.Null(_failure);

        await AppendAsync(log, 1, new FakeEntries(whole, FakeEntries.Whole(1, "next")));
        Assert.Equal(2, log.Storage.LastEntryIndex);
    }

    [Fact]
    public async Task An_entry_of_a_wrong_Raft_term_or_with_a_changed_bit_is_rejected()
    {
        await using var log = await OpenAsync();
        var sound = FakeEntries.Whole(1, "sound").Content;

        await Assert.ThrowsAsync<InvalidDataException>(() => AppendAsync(log, 1, new FakeEntries(new FakeEntries.Entry(2, sound, null))));
        for (var index = 0; index < sound.Length; index++)
        {
            var changed = sound.ToArray();
            changed[index] ^= 1;
            await Assert.ThrowsAsync<InvalidDataException>(() => AppendAsync(log, 1, new FakeEntries(new FakeEntries.Entry(1, changed, null))));
        }
    }

    [Fact]
    public async Task Entries_and_their_progress_record_are_persisted_before_the_acknowledgement()
    {
        await using (var log = await OpenAsync())
        {
            for (var index = 1; index <= 20; index++)
            {
                await AppendAsync(log, index, new FakeEntries(FakeEntries.Whole(1, $"e{index}")));
                Assert.Equal(index, ProgressFile.Read(PathOf("progress"))!.Value.LastIndex);
                Assert.True(RaftCheckpointFile.Read(PathOf("raft", "checkpoint"))!.Value.LastIndex >= index);
            }
        }

        await using var reopened = await OpenAsync();
        Assert.Equal(20, reopened.Storage.LastEntryIndex);
    }

    /// <summary>A vote waits for this one write. DotNext would flush the Raft term and the vote one after the other.</summary>
    [Fact]
    public async Task Rule10_a_Raft_term_and_a_vote_are_on_disk_together_before_anything_is_sent()
    {
        var candidate = RaftMember.IdOf("m2");
        await using (var log = await OpenAsync())
        {
            await ((IPersistentState)log.Storage).UpdateTermAsync(7, resetLastVote: true, Token);
            await ((IPersistentState)log.Storage).UpdateVotedForAsync(candidate, Token);
            Assert.False(log.Storage.IsHardStatePersisted);
            Assert.Equal(new HardState(0, null), HardStateFile.Read(PathOf("promise")));

            await log.Storage.PersistHardStateAsync(Token);

            Assert.True(log.Storage.IsHardStatePersisted);
            Assert.Equal(7, HardStateFile.Read(PathOf("promise"))!.RaftTerm);
            Assert.NotNull(HardStateFile.Read(PathOf("promise"))!.Vote);
        }

        await using var reopened = await OpenAsync();
        Assert.Equal(7, reopened.Storage.RaftTerm);
        Assert.True(((IPersistentState)reopened.Storage).IsVotedFor(candidate));
        Assert.False(((IPersistentState)reopened.Storage).IsVotedFor(RaftMember.IdOf("m3")));
    }

    [Fact]
    public async Task A_late_duplicate_append_truncates_nothing()
    {
        await using var log = await OpenAsync();
        await AppendAsync(log, 1, new FakeEntries([.. Enumerable.Range(1, 10).Select(number => FakeEntries.Whole(1, $"e{number}"))]));

        await AppendAsync(log, 3, new FakeEntries(FakeEntries.Whole(1, "e3"), FakeEntries.Whole(1, "e4")));
        await AppendAsync(log, 5, new FakeEntries());

        Assert.Equal(10, log.Storage.LastEntryIndex);
        Assert.Equal(10, ProgressFile.Read(PathOf("progress"))!.Value.LastIndex);
    }

    [Fact]
    public async Task Entries_that_conflict_with_a_new_coordinator_are_replaced()
    {
        await using (var log = await OpenAsync())
        {
            await AppendAsync(log, 1, new FakeEntries([.. Enumerable.Range(1, 10).Select(number => FakeEntries.Whole(1, $"e{number}"))]));
            await AppendAsync(log, 4, new FakeEntries(FakeEntries.Whole(1, "e4"), FakeEntries.Whole(2, "f5"), FakeEntries.Whole(2, "f6")));
            await ((IAuditTrail)log.Storage).CommitAsync(6, Token);
            await _machine.UntilAsync("e1", "e2", "e3", "e4", "f5", "f6");
            Assert.Equal(6, log.Storage.LastEntryIndex);
        }

        await using var reopened = await OpenAsync();
        Assert.Equal(6, reopened.Storage.LastEntryIndex);
    }

    /// <summary>DotNext compares a snapshot with the commit index before it passes the snapshot on.</summary>
    [Fact]
    public async Task A_snapshot_of_already_committed_entries_is_ignored()
    {
        await using var log = await OpenAsync();
        await AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(1, "e1"), FakeEntries.Whole(1, "e2"), FakeEntries.Whole(1, "e3")));
        await ((IAuditTrail)log.Storage).CommitAsync(3, Token);
        var snapshot = new FakeEntries.Entry(1, SnapshotFormat.Encode(new LogPosition(2, 1), "[]"u8), null) { IsSnapshot = true };

        await ((IAuditTrail<IRaftLogEntry>)log.Storage).AppendAsync(snapshot, 2, Token);

        await _machine.UntilAsync("e1", "e2", "e3");
        Assert.Equal(0, _machine.Restored);
        Assert.Equal(3, log.Storage.LastEntryIndex);
        Assert.Null(_failure);
    }

    /// <summary>DotNext's flusher keeps running after a commit, and must not mistake the snapshot's index for an entry's.</summary>
    [Fact]
    public async Task A_snapshot_may_arrive_right_after_a_commit()
    {
        await using var log = await OpenAsync();
        var trail = (IAuditTrail<IRaftLogEntry>)log.Storage;
        for (var round = 1; round <= 200; round++)
        {
            var first = log.Storage.LastEntryIndex + 1;
            await AppendAsync(log, first, new FakeEntries([.. Enumerable.Range(0, 5).Select(number => FakeEntries.Whole(1, $"e{number}"))]));
            await trail.CommitAsync(first + 4, Token);
            var position = new LogPosition(first + 70, 1);
            var snapshot = new FakeEntries.Entry(1, SnapshotFormat.Encode(position, "[]"u8), null) { IsSnapshot = true };

            await trail.AppendAsync(snapshot, position.Index, Token);

            Assert.Equal(position.Index, log.Storage.LastEntryIndex);
            Assert.Null(_failure);
        }
    }

    [Fact]
    public async Task A_flush_that_comes_after_the_log_has_closed_does_nothing()
    {
        await using var log = await OpenAsync();
        var entry = new BinaryLogEntry { Term = 0, Content = EntryEnvelope.Seal(0, [(byte)'x']) };
        var first = await log.Storage.AppendProposalAsync(entry, Token);
        await log.Storage.FlushInBackgroundAsync(first);
        var second = await log.Storage.AppendProposalAsync(entry, Token);
        await log.Storage.DisposeAsync();

        await log.Storage.FlushInBackgroundAsync(second);

        Assert.Equal(first, ProgressFile.Read(PathOf("progress"))!.Value.LastIndex);
        Assert.Null(_failure);
    }

    [Fact]
    public async Task An_entry_of_a_Raft_term_that_is_far_ahead_is_rejected()
    {
        await using var log = await OpenAsync();

        await Assert.ThrowsAsync<InvalidDataException>(() => AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(long.MaxValue, "e1"))));
        await AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(RaftTermGuard.MaxLead, "e1")));

        Assert.Equal(1, log.Storage.LastEntryIndex);
        Assert.Null(_failure);
    }

    [Fact]
    public async Task An_entry_of_an_ended_leadership_is_not_appended()
    {
        await using var log = await OpenAsync();
        await AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(5, "e1")));

        await Assert.ThrowsAsync<NotCoordinatorException>(
            async () => await ((IAuditTrail<IRaftLogEntry>)log.Storage).AppendAsync(new EmptyLogEntry { Term = 4 }, Token));

        Assert.Equal(1, log.Storage.LastEntryIndex);
    }

    [Fact]
    public async Task A_full_disk_is_reported_and_nothing_is_acknowledged()
    {
        await using var log = await OpenAsync();
        await AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(1, "e1")));

        _freeSpace = 1_000_000;
        await Assert.ThrowsAsync<IOException>(() => AppendAsync(log, 2, new FakeEntries(FakeEntries.Whole(1, "e2"))));

        Assert.Contains("1000000 bytes left", _failure?.Message, StringComparison.Ordinal);
        Assert.Equal(1, log.Storage.LastEntryIndex);
    }

    [Fact]
    public async Task A_flush_that_fails_is_reported_and_not_retried()
    {
        await using var log = await OpenAsync();
        await AppendAsync(log, 1, new FakeEntries(FakeEntries.Whole(1, "e1")));
        Directory.Delete(PathOf("raft", "metadata"), recursive: true);

        await Assert.ThrowsAnyAsync<Exception>(() => AppendAsync(log, 2, new FakeEntries(FakeEntries.Whole(1, "e2"))));
        var first = _failure;
        Directory.CreateDirectory(PathOf("raft", "metadata"));
        await Assert.ThrowsAnyAsync<Exception>(() => AppendAsync(log, 2, new FakeEntries(FakeEntries.Whole(1, "e2"))));

        Assert.NotNull(first);
        Assert.Equal(1, ProgressFile.Read(PathOf("progress"))!.Value.LastIndex);
        Assert.Empty(Directory.GetFiles(PathOf("raft", "metadata")));
    }

    [Fact]
    public async Task Concurrent_appends_commits_and_heartbeats_are_serialized()
    {
        await using var log = await OpenAsync();
        var trail = (IAuditTrail<IRaftLogEntry>)log.Storage;
        await Task.WhenAll(Enumerable.Range(0, 200).Select(number => Task.Run(
            async () =>
            {
                var index = await log.Storage.AppendProposalAsync(
                    new BinaryLogEntry { Term = 0, Content = EntryEnvelope.Seal(0, [(byte)'x']) }, Token);
                await trail.AppendAsync(new FakeEntries(), index + 1, true, Token);
                await trail.CommitAsync(index, Token);
            },
            Token)));

        await _machine.UntilCountAsync(200);
        Assert.Equal(200, ProgressFile.Read(PathOf("progress"))!.Value.LastIndex);
        Assert.Null(_failure);
    }

    [Theory]
    [InlineData("an earlier term")]
    [InlineData("a second vote")]
    [InlineData("a forgotten vote")]
    [InlineData("a commit beyond the log")]
    public async Task A_broken_Raft_invariant_is_fatal_and_changes_nothing(string violation)
    {
        await using var log = await OpenAsync();
        IPersistentState state = log.Storage;
        await state.UpdateTermAsync(7, resetLastVote: true, Token);
        await state.UpdateVotedForAsync(RaftMember.IdOf("m2"), Token);

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => violation switch
        {
            "an earlier term" => state.UpdateTermAsync(6, resetLastVote: true, Token).AsTask(),
            "a second vote" => state.UpdateVotedForAsync(RaftMember.IdOf("m3"), Token).AsTask(),
            "a forgotten vote" => state.UpdateTermAsync(7, resetLastVote: true, Token).AsTask(),
            _ => state.CommitAsync(1, Token).AsTask(),
        });

        Assert.Same(error, _failure);
        Assert.Equal((7, 0), (state.Term, state.LastCommittedEntryIndex));
        Assert.True(log.Storage.HasVotedFor(RaftMember.IdOf("m2")));
    }

    public async ValueTask DisposeAsync() => await _cluster.DisposeAsync();

    private static Task AppendAsync(OpenLog log, long index, FakeEntries entries) =>
        ((IAuditTrail<IRaftLogEntry>)log.Storage).AppendAsync(entries, index, skipCommitted: true, Token).AsTask();

    private Task<OpenLog> OpenAsync() =>
        OpenLog.OpenAsync(_cluster.SettingsOf("m1"), _machine, TestEpochs.Create(), () => _freeSpace, error => _failure ??= error, Token);

    private string PathOf(params string[] parts) => Path.Combine([_cluster.SettingsOf("m1").DataDirectory, .. parts]);
}
