using System.Buffers.Binary;
using System.Net;
using DotNext.Net.Cluster;
using Failover.Configuration;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>Safety rule 10: a voter never starts with less than the Raft term and vote that it has sent.</summary>
public sealed class StoredVoteTests : IDisposable
{
    private static readonly string First = new('1', 2 * ClusterMemberId.Size);
    private static readonly string Second = new('2', 2 * ClusterMemberId.Size);
    private static readonly HardState Sent = new(7, First);

    private readonly TempDirectory _directory = new();
    private readonly ConsensusSettings _settings;
    private readonly DirectoryFiles _files;

    public StoredVoteTests()
    {
        _files = new DirectoryFiles(_directory.PathOf("m1"));
        _settings = new ConsensusSettings
        {
            ClusterId = "test",
            Self = "m1",
            Members = new Dictionary<string, EndPoint> { ["m1"] = new DnsEndPoint("m1", 7101) },
            DataDirectory = _files.Root,
            Timing = Timing.Default,
        };
        using var directory = DataDirectory.Open(_settings);
        HardStateFile.Create(_files.HardState, Sent);
        directory.UpdateRecord(record => record with { RaftTerm = Sent.RaftTerm, Vote = Sent.Vote });
    }

    /// <summary>What <c>raft/state</c> holds: an earlier Raft term, or the same one without this vote.</summary>
    public static TheoryData<long, string?> Outdated => new() { { 0, null }, { 6, First }, { 7, null }, { 7, Second } };

    public void Dispose() => _directory.Dispose();

    [Theory]
    [MemberData(nameof(Outdated))]
    public void An_outdated_copy_does_not_replace_a_missing_promise(long raftTerm, string? vote)
    {
        WriteRaftState(new HardState(raftTerm, vote));
        File.Delete(_files.HardState);

        var error = Assert.Throws<DataDirectoryException>(() => DataDirectory.Open(_settings));

        Assert.Equal(_files.HardState, error.FilePath);
        Assert.False(File.Exists(_files.HardState));
    }

    [Theory]
    [MemberData(nameof(Outdated))]
    public void An_outdated_copy_is_ignored(long raftTerm, string? vote)
    {
        WriteRaftState(new HardState(raftTerm, vote));

        using var directory = DataDirectory.Open(_settings);

        Assert.Equal(Sent, directory.HardState);
    }

    /// <summary>The first two 0.1 releases write only <c>raft/state</c>, and may have run last.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_newer_copy_is_adopted(bool hasPromise)
    {
        var newer = new HardState(8, Second);
        WriteRaftState(newer);
        if (!hasPromise)
        {
            File.Delete(_files.HardState);
        }

        using var directory = DataDirectory.Open(_settings);

        Assert.Equal(newer, directory.HardState);
        Assert.Equal(newer, HardStateFile.Read(_files.HardState));
    }

    private void WriteRaftState(HardState hardState)
    {
        var content = new byte[1 + ClusterMemberId.Size + sizeof(long)];
        if (hardState.Vote is { } vote)
        {
            content[0] = 1;
            Convert.FromHexString(vote).CopyTo(content, 1);
        }

        BinaryPrimitives.WriteInt64LittleEndian(content.AsSpan(^sizeof(long)), hardState.RaftTerm);
        Directory.CreateDirectory(_files.Raft);
        File.WriteAllBytes(_files.RaftState, content);
    }
}
