using System.Net;
using Failover.Configuration;
using Failover.Sessions;
using Failover.Storage;
using Failover.Transport;

namespace Failover.Tests.Storage;

/// <summary>Rollback detection: how a member finds that its data directory is older than its last persisted Raft state.</summary>
public sealed class EpochRegistryTests : IDisposable
{
    private static readonly Dictionary<string, EndPoint> Members =
        Enumerable.Range(1, 3).ToDictionary(number => $"m{number}", _ => (EndPoint)new IPEndPoint(IPAddress.Loopback, 1));

    private readonly TempDirectory _root = new();

    private ConsensusSettings Settings => new()
    {
        ClusterId = "test",
        Self = "m1",
        Members = Members,
        DataDirectory = _root.PathOf("m1"),
        Timing = Timing.Default,
    };

    private string Rejoin => Path.Combine(Settings.DataDirectory, "rejoin");

    [Fact]
    public void A_directory_that_was_not_rolled_back_accepts_every_announced_epoch()
    {
        StorageEpoch atFirst, later;
        using (var life = new Life(Settings))
        {
            atFirst = life.Mark;
            life.WriteAgain();
            later = life.Mark;
        }

        using var next = new Life(Settings);

        Assert.True(next.IsToldOf(atFirst));
        Assert.True(next.IsToldOf(later));
        Assert.True(next.IsToldOf(default));
        Assert.True(next.Mark.Number > later.Number);
        Assert.Null(next.Failure);
    }

    [Fact]
    public void The_newest_epoch_is_announced_again_until_it_is_acknowledged()
    {
        using var life = new Life(Settings);
        Assert.Equal(["m2", "m3"], life.Book.FindUnacknowledged(Members.Keys));

        Assert.True(life.IsToldOf(life.Mark));
        Assert.Equal(["m3"], life.Book.FindUnacknowledged(Members.Keys));

        life.WriteAgain();
        Assert.Equal(["m2", "m3"], life.Book.FindUnacknowledged(Members.Keys));
    }

    [Fact]
    public void A_rollback_is_detected_by_a_peer_with_a_later_epoch_and_the_member_never_starts_again()
    {
        var backup = Backup(beyond: 3, out var remembered);
        Restore(backup);

        using (var restored = new Life(Settings))
        {
            Assert.False(restored.IsToldOf(remembered));
            Assert.False(restored.IsToldOf(default));
            AssertNames("m2", restored.Failure);
        }

        AssertNames("m2", Assert.Throws<DataDirectoryException>(() => new Life(Settings)));
    }

    [Fact]
    public void Epochs_received_before_the_directory_opened_are_checked_before_any_Raft_state_is_persisted()
    {
        var backup = Backup(beyond: 3, out var remembered);
        using (var original = new Life(Settings, toldBefore: remembered))
        {
            Assert.Null(original.Failure);
            Assert.Equal(["m2", "m3"], original.Book.FindUnacknowledged(Members.Keys)); // Its start wrote another mark.
        }

        Restore(backup);
        using (var restored = new Life(Settings, toldBefore: remembered))
        {
            AssertNames("m2", restored.Failure);
        }

        AssertNames("m2", Assert.Throws<DataDirectoryException>(() => new Life(Settings)));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void An_epoch_that_arrives_between_two_logs_is_checked_if_it_is_for_the_next_voter_set(long arrivesIn, bool isOutdated)
    {
        var generation = 1L;
        var book = TestEpochs.Create(() => generation);
        using (var first = DataDirectory.Open(Settings))
        {
            book.Open(first, _ => { });
            book.Close();
        }

        generation = arrivesIn;
        book.Receive("m2", new EpochExchange(new StorageEpoch(1, Guid.NewGuid()), new StorageEpoch(9, Guid.NewGuid()), default));

        generation = 2;
        using var next = DataDirectory.Open(Settings with { DataDirectory = _root.PathOf("next") });
        Exception? failure = null;
        book.Open(next, error => failure = error);
        book.Close();

        Assert.Equal(isOutdated, failure is DataDirectoryException);
    }

    [Fact]
    public void A_rollback_is_detected_even_after_as_many_new_writes()
    {
        var backup = Backup(beyond: 1, out var remembered);
        Restore(backup);
        using var restored = new Life(Settings);
        while (restored.Mark.Number <= remembered.Number)
        {
            restored.WriteAgain();
        }

        Assert.False(restored.IsToldOf(remembered));
    }

    [Fact]
    public void A_wiped_directory_is_detected()
    {
        Backup(beyond: 0, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);

        using var emptied = new Life(Settings);

        Assert.False(emptied.IsToldOf(remembered));
        AssertNames("m2", emptied.Failure);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_rejoining_member_is_trusted_once(bool wasRefusedBefore)
    {
        Backup(beyond: 5, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);
        if (wasRefusedBefore)
        {
            using var refused = new Life(Settings);
            Assert.False(refused.IsToldOf(remembered));
        }

        Directory.CreateDirectory(Settings.DataDirectory);
        File.WriteAllText(Rejoin, "");
        using (var rejoining = new Life(Settings))
        {
            // Different peers know different epochs.
            Assert.True(rejoining.IsToldOf(remembered with { Number = remembered.Number - 2 }));
            Assert.True(rejoining.IsToldOf(remembered));
            Assert.True(rejoining.Mark.Number > remembered.Number);
            Assert.False(File.Exists(Rejoin));
        }

        Directory.Delete(Settings.DataDirectory, recursive: true);
        using var emptiedAgain = new Life(Settings);
        Assert.False(emptiedAgain.IsToldOf(remembered));
    }

    [Fact]
    public void A_rejected_member_that_rejoins_peers_without_later_epochs_starts_normally_afterwards()
    {
        Restore(Backup(beyond: 3, out var remembered));
        using (var refused = new Life(Settings))
        {
            refused.IsToldOf(remembered);
        }

        File.WriteAllText(Rejoin, "");
        using (var rejoining = new Life(Settings))
        {
            Assert.True(rejoining.IsToldOf(default));
        }

        using var next = new Life(Settings);
        Assert.Null(next.Failure);
    }

    [Fact]
    public void A_member_that_waits_to_rejoin_may_start_more_than_once()
    {
        Backup(beyond: 2, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);
        Directory.CreateDirectory(Settings.DataDirectory);
        File.WriteAllText(Rejoin, "");
        new Life(Settings).Dispose();

        using var rejoining = new Life(Settings);

        Assert.True(rejoining.IsToldOf(remembered));
    }

    [Fact]
    public void Epochs_older_than_the_retained_ones_are_accepted()
    {
        using var life = new Life(Settings);
        var first = life.Mark;
        for (var times = 1; times <= 40; times++)
        {
            life.WriteAgain();
        }

        Assert.True(life.IsToldOf(first with { Id = Guid.NewGuid() }));
        Assert.False(life.IsToldOf(life.Mark with { Id = Guid.NewGuid() }));
    }

    [Fact]
    public void Peer_epochs_survive_a_restart_and_never_decrease()
    {
        var (older, newer) = (new StorageEpoch(4, Guid.NewGuid()), new StorageEpoch(9, Guid.NewGuid()));
        using (var life = new Life(Settings))
        {
            life.Book.Receive("m3", new EpochExchange(newer, default, default));
            life.Book.Receive("m3", new EpochExchange(older, default, newer));
        }

        using var next = new Life(Settings);

        Assert.Equal(newer, next.Book.For("m3").Receiver);
        Assert.Equal(default, next.Book.For("m2").Receiver);
    }

    [Fact]
    public void A_peer_epoch_is_kept_until_the_peer_acknowledges_it()
    {
        var (before, copy, later) = (
            new StorageEpoch(3, Guid.NewGuid()), new StorageEpoch(5, Guid.NewGuid()), new StorageEpoch(6, Guid.NewGuid()));
        using var life = new Life(Settings);
        life.Book.Receive("m3", new EpochExchange(before, default, default));

        // A restored copy that wrote more often before it was detected, and whose response may be lost.
        life.Book.Receive("m3", new EpochExchange(copy, default, default));
        Assert.Equal(before, life.Book.For("m3").Receiver);

        life.Book.Receive("m3", new EpochExchange(later, default, before));
        Assert.Equal(later, life.Book.For("m3").Receiver);
    }

    [Fact]
    public void An_epoch_known_to_peers_is_acknowledged_if_this_member_had_it()
    {
        using var life = new Life(Settings);
        var mark = life.Mark;
        Assert.Equal(default, life.Book.For("m2").Acknowledged);

        life.IsToldOf(mark);
        Assert.Equal(mark, life.Book.For("m2").Acknowledged);

        life.IsToldOf(mark with { Id = Guid.NewGuid() });
        Assert.Equal(default, life.Book.For("m2").Acknowledged);
    }

    [Fact]
    public void Corrupted_peer_epochs_do_not_prevent_the_start()
    {
        using (var life = new Life(Settings))
        {
            life.Book.Receive("m3", new EpochExchange(new StorageEpoch(9, Guid.NewGuid()), default, default));
        }

        File.WriteAllText(Path.Combine(Settings.DataDirectory, "peers"), "{}");

        using var next = new Life(Settings);
        Assert.Equal(default, next.Book.For("m3").Receiver);
    }

    public void Dispose() => _root.Dispose();

    /// <summary>Copies the directory while it is in use. The member then persists more state, and a peer records the last epoch.</summary>
    private string Backup(int beyond, out StorageEpoch remembered)
    {
        var backup = _root.PathOf("backup");
        using var life = new Life(Settings);
        life.WriteAgain();
        Directory.CreateDirectory(backup);
        foreach (var file in new[] { "member", "progress" })
        {
            File.Copy(Path.Combine(Settings.DataDirectory, file), Path.Combine(backup, file));
        }

        for (var number = 0; number < beyond; number++)
        {
            life.WriteAgain();
        }

        remembered = life.Mark;
        return backup;
    }

    private void Restore(string backup)
    {
        Directory.Delete(Settings.DataDirectory, recursive: true);
        Directory.Move(backup, Settings.DataDirectory);
    }

    private void AssertNames(string member, Exception? error)
    {
        var refusal = Assert.IsType<DataDirectoryException>(error);
        Assert.Contains(Settings.DataDirectory, refusal.Message, StringComparison.Ordinal);
        Assert.Contains($"member '{member}' has recorded a newer storage epoch", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("replace-a-lost-data-directory", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>One run of the member, limited to its data directory.</summary>
    private sealed class Life : IDisposable
    {
        private readonly DataDirectory _directory;

        public Life(ConsensusSettings settings, StorageEpoch toldBefore = default)
        {
            Assert.True(IsToldOf(toldBefore));
            _directory = DataDirectory.Open(settings);
            Book.Open(_directory, error => Failure ??= error);
        }

        public EpochRegistry Book { get; } = TestEpochs.Create();

        public Exception? Failure { get; private set; }

        public StorageEpoch Mark => Book.For("m2").Sender;

        public void WriteAgain() => _directory.UpdateRecord(record => record);

        /// <summary>Whether the member continues when m2 reports this epoch for it.</summary>
        public bool IsToldOf(StorageEpoch remembered) =>
            Book.Receive("m2", new EpochExchange(new StorageEpoch(1, Guid.NewGuid()), remembered, default)) == EpochVerdict.Accepted;

        public void Dispose()
        {
            Book.Close();
            _directory.Dispose();
        }
    }
}
