using System.Buffers;
using System.Text.Json;
using Failover.Elections;
using Failover.Operations;
using Failover.Raft;
using Failover.Storage;
using Failover.Transport;

namespace Failover.Tests.Membership;

/// <summary>A member's data directory during a membership change that is interrupted at any point.</summary>
public sealed class VoterStoreTests : IAsyncDisposable
{
    private static readonly VoterList Next = new(2, [new Voter("m1", "")], new OperatorNote("ann", "planned", "k"));

    private readonly RaftTestCluster _cluster = new(1);

    private string Path => _cluster.SettingsOf("m1").DataDirectory;

    private string CopyPath => System.IO.Path.Combine(_cluster.Root, "aside");

    [Fact]
    public async Task The_log_of_a_later_voter_set_continues_where_the_previous_one_ended()
    {
        var (position, state) = await FillAsync();
        using (var store = new VoterStore(Path, "test", "m1"))
        {
            Assert.Null(store.Open());
            store.Begin(Next, VoterList.First, position, state);
        }

        await AssertContinuesAsync(position);

        // Also after a restart, when the log has its own entries.
        await AssertContinuesAsync(position, "c");
    }

    [Fact]
    public async Task Crash_leftovers_of_an_unadopted_voter_set_are_harmless()
    {
        var (position, state) = await FillAsync();
        Copy(Path, CopyPath);
        using (var store = new VoterStore(CopyPath, "test", "m1"))
        {
            store.Begin(Next, VoterList.First, position, state);
            Copy(store.PathOf(2), System.IO.Path.Combine(Path, "voters-2"));
        }

        File.Delete(System.IO.Path.Combine(Path, "voters-2", "member"));
        using (var store = new VoterStore(Path, "test", "m1"))
        {
            Assert.Null(store.Open());
        }

        var member = await _cluster.StartAsync("m1");
        await member.Machine.UntilAsync("a", "b");
        await _cluster.StopAllAsync();
        using (var store = new VoterStore(Path, "test", "m1"))
        {
            store.Begin(Next, VoterList.First, position, state);
        }

        await AssertContinuesAsync(position);
    }

    [Fact]
    public async Task Crash_leftovers_of_the_previous_voter_set_are_deleted_and_no_release_opens_them()
    {
        var (position, state) = await FillAsync();
        Copy(Path, CopyPath);
        using (var store = new VoterStore(Path, "test", "m1"))
        {
            store.Begin(Next, VoterList.First, position, state);
        }

        Copy(CopyPath, Path);
        using (var store = new VoterStore(Path, "test", "m1"))
        {
            Assert.Equal(Next.Id, store.Open()?.Id);
        }

        Assert.False(Directory.Exists(System.IO.Path.Combine(Path, "raft")));
        var refused = await Assert.ThrowsAsync<DataDirectoryException>(() => _cluster.StartAsync("m1"));
        Assert.Contains("was rolled back", refused.Message, StringComparison.Ordinal);
        await AssertContinuesAsync(position);
    }

    [Fact]
    public async Task Peer_epochs_carry_over_between_voter_sets_and_are_dropped_if_one_was_missed()
    {
        var (position, state) = await FillAsync();
        using var store = new VoterStore(Path, "test", "m1");
        store.Begin(ListOf(2), VoterList.First, position, state);
        var remembered = new Dictionary<string, StorageEpoch> { ["m2"] = new(5, Guid.NewGuid()) };
        CheckedFile.Write(PeersOf(2), remembered, ConsensusJson.Default.DictionaryStringStorageEpoch);

        store.Begin(ListOf(3), 2, position, state);
        Assert.Equal(remembered, CheckedFile.Read(PeersOf(3), ConsensusJson.Default.DictionaryStringStorageEpoch));

        // An operator has replaced m2 by itself.
        store.Begin(ListOf(4) with { Voters = [new Voter("m1", ""), new Voter("m2", "") { RenewedIn = 4 }] }, 3, position, state);
        Assert.Empty(CheckedFile.Read(PeersOf(4), ConsensusJson.Default.DictionaryStringStorageEpoch)!);

        // In voter set 5, m2 may have been removed and added again with another directory.
        store.Begin(ListOf(6), 4, position, state);
        Assert.False(File.Exists(PeersOf(6)));

        string PeersOf(long generation) => System.IO.Path.Combine(store.PathOf(generation), "peers");

        static VoterList ListOf(long generation) => Next with { Generation = generation, Voters = [new Voter("m1", ""), new Voter("m2", "")] };
    }

    /// <summary>
    /// The member was absent during the change, and has no entries from before its state. The coordinator resends from there, perhaps after
    /// a lost response, and has no earlier state to send either.
    /// </summary>
    [Fact]
    public async Task A_member_that_starts_from_a_later_state_accepts_entries_from_before_it()
    {
        await using var cluster = new RaftTestCluster(3);
        string[] names = [.. cluster.Names];
        var first = new LogPosition(5, 1);
        foreach (var name in names[..2])
        {
            Begin(cluster, name, first, JsonSerializer.SerializeToUtf8Bytes<string[]>(["a"]));
            await cluster.StartAsync(name);
        }

        await cluster.ProposeAsync("b");
        var coordinator = await cluster.CoordinatorAsync();
        var storage = coordinator.Log.Storage;
        Begin(cluster, names[2], new LogPosition(storage.LastCommittedEntryIndex, storage.RaftTerm), coordinator.Machine.CreateSnapshot());
        var late = await cluster.StartAsync(names[2]);
        await cluster.ProposeAsync("c");
        await late.Machine.UntilAsync("a", "b", "c");

        var entries = await storage.CopyAsync(first.Index + 1, storage.LastEntryIndex, TestContext.Current.CancellationToken);
        var answer = await late.Log.Node.HandleAsync(coordinator.Name, new RaftRequest.Append(
            storage.RaftTerm, first.Index, first.RaftTerm, storage.LastCommittedEntryIndex, [.. entries!.Select(entry => new SentEntry(entry.Term, entry.Content))]));

        Assert.NotEqual(RaftVerdict.No, answer.Verdict);
        Assert.Equal(storage.LastEntryIndex, late.Log.Storage.LastEntryIndex);
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private static void Begin(RaftTestCluster cluster, string name, LogPosition position, ReadOnlyMemory<byte> state)
    {
        using var store = new VoterStore(System.IO.Path.Combine(cluster.Root, $"{name}-before"), "test", name);
        store.Begin(
            new VoterList(2, [.. cluster.Names.Select(member => new Voter(member, ""))], new OperatorNote("ann", "planned", "k")),
            VoterList.First,
            position,
            new ReadOnlySequence<byte>(state));
        Directory.Move(store.PathOf(2), cluster.SettingsOf(name).DataDirectory);
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = System.IO.Path.Combine(to, System.IO.Path.GetRelativePath(from, file));
            Directory.CreateDirectory(System.IO.Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }

    private async Task<(LogPosition Position, ReadOnlySequence<byte> State)> FillAsync()
    {
        var member = await _cluster.StartAsync("m1");
        await _cluster.ProposeAsync("a");
        await _cluster.ProposeAsync("b");
        var storage = member.Log.Storage;
        var state = new ReadOnlySequence<byte>(member.Machine.CreateSnapshot());
        var taken = (new LogPosition(storage.LastCommittedEntryIndex, storage.RaftTerm), state);
        await _cluster.StopAllAsync();
        return taken;
    }

    /// <summary>Opens the log of the later voter set, checks that it has the earlier state, and appends the next entry.</summary>
    private async Task AssertContinuesAsync(LogPosition position, params string[] since)
    {
        using var store = new VoterStore(Path, "test", "m1");
        Assert.NotNull(store.Open());
        await using var member = new RaftTestMember(_cluster, _cluster.SettingsOf("m1") with { DataDirectory = store.PathOf(2) });
        await member.Log.StartAsync(TestContext.Current.CancellationToken);
        await member.Observer.Changed.UntilAsync(() => member.Observer.LeadsIn > position.RaftTerm, "it leads in a later Raft term");
        await member.Machine.UntilAsync(["a", "b", .. since]);
        Assert.True(await member.ProposeAsync("c") > position.Index);
    }
}
