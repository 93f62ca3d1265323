using Failover.Configuration;
using Failover.Elections;
using Failover.Membership;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Storage;

/// <summary>A member never changes or deletes data that is not its own.</summary>
public sealed class DirectoryOwnerTests : IDisposable
{
    private readonly TempDirectory _path = new();

    public DirectoryOwnerTests()
    {
        DataDirectory.Open(StoredLog.SettingsOf(_path.FullName, "n1", "n2")).Dispose();
        Directory.CreateDirectory(_path.PathOf("raft"));
        File.Delete(_path.PathOf("lock.holder"));
    }

    public void Dispose() => _path.Dispose();

    [Theory]
    [InlineData("shop", "n2", true, 1)]
    [InlineData("other", "n1", true, 1)]
    [InlineData("shop", "n2", true, 2)]
    [InlineData("other", "n1", false, 2)]
    public async Task The_directory_of_another_member_or_cluster_is_rejected_unchanged(string cluster, string member, bool joins, int format)
    {
        if (format == 2)
        {
            BeginSecondSet();
            await File.WriteAllTextAsync(_path.PathOf("rejoin"), "", TestContext.Current.CancellationToken);
        }

        var before = Contents();
        await using var log = Create(cluster, member, joins);

        var error = Assert.Throws<DataDirectoryException>(log.Open);

        Assert.Contains($"belongs to member 'n1' of cluster 'shop', not to member '{member}' of cluster '{cluster}'", error.Message, StringComparison.Ordinal);
        Assert.Equal(before, Contents());
    }

    [Fact]
    public async Task A_joining_member_rejects_a_log_whose_owner_is_unknown()
    {
        File.Delete(_path.PathOf("member"));
        await using var log = Create("shop", "n1", joins: true);

        Assert.Equal(_path.PathOf("member"), Assert.Throws<DataDirectoryException>(log.Open).FilePath);
    }

    [Fact]
    public void A_membership_change_keeps_files_that_the_member_did_not_write()
    {
        string[] others = [_path.PathOf("snapshots", "orders.zip"), _path.PathOf("voters-2.bak", "member")];
        foreach (var file in others)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, "kept");
        }

        BeginSecondSet();

        Assert.All(others, file => Assert.True(File.Exists(file)));
        Assert.False(Directory.Exists(_path.PathOf("raft")));
    }

    private void BeginSecondSet()
    {
        using var store = new VoterStore(_path.FullName, "shop", "n1");
        store.CheckOwner(isJoining: true);
        store.Begin(StoredLog.SecondSet("n1"), VoterList.First, new LogPosition(1, 1), new("{}"u8.ToArray()));
    }

    private string[] Contents() =>
    [
        .. Directory.EnumerateFileSystemEntries(_path.FullName, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Select(entry => File.Exists(entry) ? $"{entry} {Convert.ToHexString(File.ReadAllBytes(entry))}" : entry),
    ];

    private ReconfigurableLog Create(string cluster, string member, bool joins)
    {
        var options = new FailoverOptions { ClusterId = cluster, Member = member, DataDirectory = _path.FullName, ListenAddress = "127.0.0.1:1" };
        if (joins)
        {
            options.Join.Add("127.0.0.1:2");
        }
        else
        {
            options.Members[member] = "127.0.0.1:1";
        }

        var settings = new ClusterSettings(options, "test");
        return new ReconfigurableLog(
            settings,
            new CurrentVoters(settings.InitialVoters),
            new ClusterStateMachine(),
            new HistoryGuard(),
            new RecordingObserver(),
            TimeProvider.System,
            NullLogger<ReconfigurableLog>.Instance)
        {
            CreateVoterLog = (_, _) => throw new InvalidOperationException("The directory was accepted."),
            CreateNonVoterLog = (_, _) => throw new InvalidOperationException("The directory was accepted."),
            CatchUp = null!,
            Recovery = null!,
        };
    }
}
