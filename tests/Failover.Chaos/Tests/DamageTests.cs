using System.Buffers.Binary;
using Failover.Chaos.Faults;

namespace Failover.Chaos.Tests;

public sealed class DamageTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("failover-chaos-").FullName;

    public static TheoryData<string> Damages => [.. Enum.GetNames<FileDamage>()];

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [MemberData(nameof(Damages))]
    public void Each_kind_of_damage_changes_the_file(string damage)
    {
        byte[] content = [.. Enumerable.Range(1, 100).Select(number => (byte)number), .. new byte[100]];
        var path = Path.Combine(_directory, "file");
        File.WriteAllBytes(path, content);

        new DamagedFile("file", Enum.Parse<FileDamage>(damage)).Apply(_directory);

        Assert.True(!File.Exists(path) || !content.SequenceEqual(File.ReadAllBytes(path)));
    }

    [Fact]
    public void An_equal_or_newer_state_is_not_a_loss()
    {
        var persisted = Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20);

        Assert.Null(persisted.DescribeLoss(Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20)));
        Assert.Null(persisted.DescribeLoss(Write(raftTerm: 8, vote: 2, acknowledged: 25, stored: 25)));
    }

    [Theory]
    [InlineData(6, 1, 20, "Raft term 7 is forgotten")]
    [InlineData(7, 2, 20, "The vote of Raft term 7 is forgotten")]
    [InlineData(7, 1, 19, "Entries up to 20 were acknowledged")]
    public void Lost_Raft_state_is_detected(long raftTerm, byte vote, long stored, string expected)
    {
        var persisted = Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20);

        Assert.StartsWith(expected, persisted.DescribeLoss(Write(raftTerm, vote, acknowledged: stored, stored)), StringComparison.Ordinal);
    }

    /// <summary>
    /// Regression test for seed 25000: zeroing the leftover bytes of an earlier Raft term's vote was reported as a lost vote.
    /// </summary>
    [Fact]
    public void A_vote_that_was_never_cast_cannot_be_lost()
    {
        var persisted = Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20, hasVote: 0);

        Assert.Null(persisted.DescribeLoss(Write(raftTerm: 7, vote: 0, acknowledged: 20, stored: 20, hasVote: 0)));
        Assert.NotNull(Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20).DescribeLoss(persisted));
    }

    [Fact]
    public void Damage_to_the_copy_for_earlier_releases_is_not_a_loss()
    {
        var persisted = Write(raftTerm: 7, vote: 1, acknowledged: 20, stored: 20);

        File.WriteAllBytes(Path.Combine(_directory, "raft", "state"), new byte[37]);

        Assert.Equal(7, persisted.RaftTerm);
        Assert.Null(persisted.DescribeLoss(StoredRaftState.Read(_directory)));
    }

    private StoredRaftState Write(long raftTerm, byte vote, long acknowledged, long stored, byte hasVote = 1)
    {
        var raft = Directory.CreateDirectory(Path.Combine(_directory, "raft")).FullName;
        byte[] hardState = [.. new byte[8], hasVote, vote, .. new byte[31]];
        BinaryPrimitives.WriteInt64LittleEndian(hardState, raftTerm);
        File.WriteAllBytes(Path.Combine(_directory, "promise"), hardState);
        var checkpoint = new byte[20];
        BinaryPrimitives.WriteInt64LittleEndian(checkpoint.AsSpan(12), stored);
        File.WriteAllBytes(Path.Combine(raft, "checkpoint"), checkpoint);
        var progress = new byte[32];
        BinaryPrimitives.WriteInt64LittleEndian(progress, acknowledged);
        File.WriteAllBytes(Path.Combine(_directory, "progress"), progress);
        return StoredRaftState.Read(_directory);
    }
}
