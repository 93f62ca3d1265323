using Failover.Elections;
using Failover.Membership;
using Failover.Storage;

namespace Failover.Tests.Membership;

/// <summary>Data directories whose log contains the entry that ends a voter set.</summary>
public sealed class MembershipChangeOnDiskTests : IDisposable
{
    private static readonly Command Ignored = new Command.SettleVoters(9);

    private readonly TempDirectory _path = new();

    public void Dispose() => _path.Dispose();

    [Theory]
    [InlineData("n1 n2", "n1", 0, "n1 n2", false)]
    [InlineData("n1 n2", "n1", 1, "n1", true)]
    [InlineData("n1 n2", "n2", 1, "n2", false)]
    [InlineData("n1", "n1 n2", 0, "n1 n2", false)]
    public async Task The_report_has_the_voter_set_that_the_member_would_start_with(
        string before, string next, int committed, string expected, bool isOnlyVoter)
    {
        var change = new Command.ChangeVoters([.. before.Split(' ')], StoredLog.SecondSet(next.Split(' ')));
        await StoredLog.WriteAsync(StoredLog.SettingsOf(_path.FullName, before.Split(' ')), committed, change, Ignored);

        var found = await DirectoryExamination.ReadAsync(_path.FullName, TimeProvider.System, TestContext.Current.CancellationToken);

        Assert.Equal((DirectoryCondition.Usable, expected, isOnlyVoter), (found.Condition, string.Join(' ', found.Voters), found.IsOnlyVoter));
        Assert.Equal(expected == next ? null : next.Split(' '), found.ProposedVoters);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_snapshot_is_taken_of_a_finished_log(bool isFinished)
    {
        var first = isFinished ? new Command.ChangeVoters(["n1", "n2"], StoredLog.SecondSet("n1")) : Ignored;

        await StoredLog.WriteAsync(StoredLog.SettingsOf(_path.FullName, "n1", "n2") with { EntriesPerSnapshot = 2 }, committed: 2, first, Ignored);

        Assert.Equal(!isFinished, new SnapshotStore(new DirectoryFiles(_path.FullName).Snapshots).Exists);
    }
}
