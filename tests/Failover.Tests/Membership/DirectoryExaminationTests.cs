using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Storage;
using Failover.Tests.Storage;

namespace Failover.Tests.Membership;

/// <summary>Offline, read-only inspection of a data directory.</summary>
public sealed class DirectoryExaminationTests : IAsyncDisposable
{
    private static readonly OperatorNote Ann = new("ann", "planned", "k1");

    private string _root = "";

    private string First => Path.Combine(_root, "n1");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("8f1816d")]
    [InlineData("79e273c")]
    public async Task A_directory_of_an_earlier_release_is_read_completely_and_not_changed(string commit)
    {
        _root = await StoredFormatTests.ExtractAsync(commit);
        var expected = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(_root, "expected.json"), Token))!;
        var before = DirectoryDigest.Of(_root);

        var found = await ExamineAsync(First);

        Assert.Equal((DirectoryCondition.Usable, "shop", "n1", 1, 1L), (found.Condition, found.Cluster, found.Member, found.Format, found.List));
        Assert.Equal(["n1", "n2", "n3"], found.Voters);
        Assert.Equal(
            expected["elections"]!.AsArray().Select(election => $"{election!["name"]} {election["term"]} {election["leader"]}"),
            found.Elections!.Select(election => $"{election.Name} {election.Term} {election.Leader?.Member}#{election.Leader?.Incarnation}"));
        Assert.True(found is { LastIndex: > 25, LastRaftTerm: > 0, Bytes: > 0, LastRecordAt: not null });
        Assert.True(found.RaftTerm >= found.LastRaftTerm);
        Assert.Equal(before, DirectoryDigest.Of(_root));
    }

    [Fact]
    public async Task A_format_2_directory_of_a_release_is_read_whole_and_not_changed()
    {
        _root = await StoredFormatTests.ExtractAsync("f416d8c");
        var stored = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(_root, "status.json"), Token))!;
        var before = DirectoryDigest.Of(_root);

        var found = await ExamineAsync(First);

        Assert.Equal((DirectoryCondition.Usable, "shop", "n1", 2, 2L), (found.Condition, found.Cluster, found.Member, found.Format, found.List));
        Assert.Equal(["n1", "n2", "n4"], found.Voters);
        Assert.Equal(
            stored["elections"]!.AsArray().Select(election => $"{election!["name"]} {election["term"]}"),
            found.Elections!.Select(election => $"{election.Name} {election.Term}"));
        Assert.Equal(before, DirectoryDigest.Of(_root));
    }

    [Theory]
    [InlineData("member", Damage.Halved)]
    [InlineData("progress", Damage.Deleted)]
    [InlineData("raft/checkpoint", Damage.Halved)]
    [InlineData("raft/data/0", Damage.Emptied)]
    public async Task Corruption_is_reported_with_its_location(string file, Damage damage)
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        DataDirectoryTests.Apply(damage, Path.Combine(First, file));
        var before = DirectoryDigest.Of(_root);

        var found = await ExamineAsync(First);

        Assert.Equal(DirectoryCondition.Unfit, found.Condition);
        Assert.StartsWith(Path.Combine(First, file.Split('/')[0]), found.File, StringComparison.Ordinal);
        Assert.Contains(found.File!, found.Problem, StringComparison.Ordinal);
        Assert.DoesNotContain("failover-doctor-", found.Problem, StringComparison.Ordinal);
        Assert.Equal(before, DirectoryDigest.Of(_root));
    }

    /// <summary>This release has no <c>promise</c>, so <c>raft/state</c> was its only record of the vote.</summary>
    [Fact]
    public async Task A_lost_vote_of_the_first_releases_is_reported_with_both_files_that_could_hold_it()
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        DataDirectoryTests.Apply(Damage.Emptied, Path.Combine(First, "raft", "state"));

        var found = await ExamineAsync(First);

        Assert.Equal(DirectoryCondition.Unfit, found.Condition);
        Assert.Contains(Path.Combine(First, "promise"), found.Problem, StringComparison.Ordinal);
        Assert.Contains(Path.Combine(First, "raft", "state"), found.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_directory_in_use_is_described_by_its_records()
    {
        await using var cluster = await RaftTestCluster.StartAsync(1);
        await cluster.ProposeAsync("a");

        var found = await ExamineAsync(cluster.SettingsOf("m1").DataDirectory);

        Assert.Equal(
            (DirectoryCondition.InUse, $"{Environment.ProcessId}", "m1", null),
            (found.Condition, found.UsedBy, found.Member, found.Elections));
        Assert.True(found is { LastIndex: > 0, RaftTerm: > 0 });
        Assert.Equal("its member has run in the meantime", await OrderAfterRestartAsync(cluster, found));
    }

    [Fact]
    public async Task Directories_without_member_data_are_distinguished()
    {
        _root = Directory.CreateTempSubdirectory("failover-doctor-test-").FullName;
        Directory.CreateDirectory(First);
        Assert.Equal(DirectoryCondition.Empty, (await ExamineAsync(First)).Condition);
        Assert.Equal(DirectoryCondition.Missing, (await ExamineAsync(Path.Combine(_root, "n2"))).Condition);

        // The directory of another database, with a folder named like one of our files.
        Directory.CreateDirectory(Path.Combine(First, "member", "wal"));
        Assert.Equal(DirectoryCondition.Foreign, (await ExamineAsync(First)).Condition);

        await File.WriteAllTextAsync(Path.Combine(_root, "file"), "", Token);
        Assert.Equal("it is a file", (await ExamineAsync(Path.Combine(_root, "file"))).Problem);
    }

    [Fact]
    public async Task The_intended_directory_is_suggested()
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        var found = await ExamineAsync(_root);
        Assert.Equal(DirectoryCondition.Foreign, found.Condition);
        Assert.Contains($"but {First} is one", found.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Data_of_a_later_release_is_not_mistaken_for_corruption()
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        var snapshots = Directory.GetFiles(Path.Combine(First, "snapshots"));
        Assert.NotEmpty(snapshots);
        foreach (var file in snapshots)
        {
            Assert.True(SnapshotFormat.TryDecode(await File.ReadAllBytesAsync(file, Token), out var position, out var state));
            var later = Encoding.UTF8.GetString(state.Span).Replace("\"format\":1", "\"format\":99", StringComparison.Ordinal);
            await File.WriteAllBytesAsync(file, SnapshotFormat.Encode(position, Encoding.UTF8.GetBytes(later)), Token);
        }

        Assert.Equal(DirectoryCondition.TooNew, (await ExamineAsync(First)).Condition);

        // An entry that only a later release has.
        await using var cluster = await RaftTestCluster.StartAsync(1);
        await cluster.ProposeAsync("a");
        await cluster.StopAllAsync();
        Assert.Equal(DirectoryCondition.TooNew, (await ExamineAsync(cluster.SettingsOf("m1").DataDirectory)).Condition);
    }

    [Fact]
    public async Task The_report_includes_everything_after_a_membership_change()
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        var settings = SettingsOf("n1", "n2", "n3");
        var (state, last, _) = await StoredState.ReadAsync(settings, VoterList.First, TimeProvider.System, Token);
        var voters = new VoterList(2, [new Voter("n1", "n1:7101")], Ann);
        using (var store = new VoterStore(First, "shop", "n1"))
        {
            store.Begin(voters, VoterList.First, last, new EncodedState(state with { Voters = voters }).ToSequence());
            await ResumeBillingAsync(SettingsOf("n1") with { DataDirectory = store.PathOf(2) });
        }

        var found = await ExamineAsync(First);

        Assert.Equal((DirectoryCondition.Usable, 2, 2L), (found.Condition, found.Format, found.List));
        Assert.Equal(["n1"], found.Voters);
        Assert.True(found.LastIndex > last.Index);
        Assert.Null(found.Elections!.Single(election => election.Name == "billing").Pause);

        Directory.Delete(Path.Combine(First, "voters-2"), recursive: true);
        found = await ExamineAsync(First);
        Assert.Equal((DirectoryCondition.Unfit, Path.Combine(First, "voters-2", "member")), (found.Condition, found.File));
    }

    [Fact]
    public async Task A_recovery_order_is_written_only_if_the_directory_is_unchanged()
    {
        _root = await StoredFormatTests.ExtractAsync("79e273c");
        var found = await ExamineAsync(First);
        using (DirectoryLock.Acquire(First))
        {
            Assert.Equal("a process is now using it", RecoveryOrder.Write(found, new RecoveryRequest("both other sites burnt down")));
        }

        Assert.Null(RecoveryOrder.Write(found, new RecoveryRequest("both other sites burnt down")));

        Assert.Equal("both other sites burnt down", new RecoveryStore(found.Directory).FindRequest()?.Reason);
        Assert.Equal("both other sites burnt down", (await ExamineAsync(First)).Recover);
    }

    public ValueTask DisposeAsync()
    {
        if (_root.Length > 0)
        {
            Directory.Delete(_root, recursive: true);
        }

        return ValueTask.CompletedTask;
    }

    private static Task<DirectoryReport> ExamineAsync(string path) => DirectoryExamination.ReadAsync(path, TimeProvider.System, Token);

    private static async Task<string?> OrderAfterRestartAsync(RaftTestCluster cluster, DirectoryReport found)
    {
        await cluster.StopAllAsync();
        await cluster.StartAllAsync();
        await cluster.StopAllAsync();
        return RecoveryOrder.Write(found, new RecoveryRequest("too late"));
    }

    private static async Task ResumeBillingAsync(ConsensusSettings settings)
    {
        var member = new StateMember(new MemberNetwork(), settings);
        await member.Log.StartAsync(Token);
        await member.Observer.Changed.UntilAsync(() => member.Observer.LeadsIn is not null, "it leads");
        Assert.NotNull(member.State.Elections["billing"].Pause);
        var entry = new LogEntry("n1", DateTimeOffset.UnixEpoch, ImmutableArray.Create<Command>(new Command.ClearPause("billing", Ann)));
        await member.Log.ProposeAsync(CoreCodec.Encode(entry), member.Observer.LeadsIn!.Value, Token);
        await member.Applied.UntilAsync(() => member.State.Elections["billing"].Pause is null, "the pause is over");
        await member.Log.DisposeAsync();
    }

    private ConsensusSettings SettingsOf(params string[] members) => new()
    {
        ClusterId = "shop",
        Self = "n1",
        Members = members.ToDictionary(name => name, name => (System.Net.EndPoint)new System.Net.DnsEndPoint(name, 7101)),
        DataDirectory = First,
        Timing = Timing.Default,
    };
}
