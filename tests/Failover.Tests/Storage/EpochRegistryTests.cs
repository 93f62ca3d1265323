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
        using (var run = new MemberRun(Settings))
        {
            atFirst = run.Epoch;
            run.WriteAgain();
            later = run.Epoch;
        }

        using var next = new MemberRun(Settings);

        Assert.True(next.Accepts(atFirst));
        Assert.True(next.Accepts(later));
        Assert.True(next.Accepts(default));
        Assert.True(next.Epoch.Number > later.Number);
        Assert.Null(next.Failure);
    }

    [Fact]
    public void The_newest_epoch_is_announced_again_until_it_is_acknowledged()
    {
        using var run = new MemberRun(Settings);
        Assert.Equal(["m2", "m3"], run.Registry.FindUnacknowledged(Members.Keys));

        Assert.True(run.Accepts(run.Epoch));
        Assert.Equal(["m3"], run.Registry.FindUnacknowledged(Members.Keys));

        run.WriteAgain();
        Assert.Equal(["m2", "m3"], run.Registry.FindUnacknowledged(Members.Keys));
    }

    [Fact]
    public void A_rollback_is_detected_by_a_peer_with_a_later_epoch_and_the_member_never_starts_again()
    {
        var backup = Backup(beyond: 3, out var remembered);
        Restore(backup);

        using (var restored = new MemberRun(Settings))
        {
            Assert.False(restored.Accepts(remembered));
            Assert.False(restored.Accepts(default));
            AssertNames("m2", restored.Failure);
        }

        AssertNames("m2", Assert.Throws<DataDirectoryException>(() => new MemberRun(Settings)));
    }

    [Fact]
    public void Epochs_received_before_the_directory_opened_are_checked_before_any_Raft_state_is_persisted()
    {
        var backup = Backup(beyond: 3, out var remembered);
        using (var original = new MemberRun(Settings, receivedEarlier: remembered))
        {
            Assert.Null(original.Failure);
            Assert.Equal(["m2", "m3"], original.Registry.FindUnacknowledged(Members.Keys)); // Its start wrote another mark.
        }

        Restore(backup);
        using (var restored = new MemberRun(Settings, receivedEarlier: remembered))
        {
            AssertNames("m2", restored.Failure);
        }

        AssertNames("m2", Assert.Throws<DataDirectoryException>(() => new MemberRun(Settings)));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void An_epoch_that_arrives_between_two_logs_is_checked_if_it_is_for_the_next_voter_set(long arrivesIn, bool isOutdated)
    {
        var generation = 1L;
        var registry = TestEpochs.Create(() => generation);
        using (var first = DataDirectory.Open(Settings))
        {
            registry.Open(first, _ => { });
            registry.Close();
        }

        generation = arrivesIn;
        registry.Receive("m2", new EpochExchange(new StorageEpoch(1, Guid.NewGuid()), new StorageEpoch(9, Guid.NewGuid()), default));

        generation = 2;
        using var next = DataDirectory.Open(Settings with { DataDirectory = _root.PathOf("next") });
        Exception? failure = null;
        registry.Open(next, error => failure = error);
        registry.Close();

        Assert.Equal(isOutdated, failure is DataDirectoryException);
    }

    [Fact]
    public void An_epoch_for_an_ended_voter_set_is_not_checked_against_the_same_generation_of_another_history()
    {
        var registry = TestEpochs.Create(() => 2);
        registry.Receive("m2", new EpochExchange(new StorageEpoch(1, Guid.NewGuid()), new StorageEpoch(9, Guid.NewGuid()), default));

        registry.DiscardReceived();

        using var directory = DataDirectory.Open(Settings);
        Exception? failure = null;
        registry.Open(directory, error => failure = error);
        registry.Close();
        Assert.Null(failure);
    }

    [Fact]
    public void A_rollback_is_detected_even_after_as_many_new_writes()
    {
        var backup = Backup(beyond: 1, out var remembered);
        Restore(backup);
        using var restored = new MemberRun(Settings);
        while (restored.Epoch.Number <= remembered.Number)
        {
            restored.WriteAgain();
        }

        Assert.False(restored.Accepts(remembered));
    }

    [Fact]
    public void A_wiped_directory_is_detected()
    {
        Backup(beyond: 0, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);

        using var emptied = new MemberRun(Settings);

        Assert.False(emptied.Accepts(remembered));
        AssertNames("m2", emptied.Failure);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_rejoining_member_is_trusted_once(bool wasRejectedBefore)
    {
        Backup(beyond: 5, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);
        if (wasRejectedBefore)
        {
            using var refused = new MemberRun(Settings);
            Assert.False(refused.Accepts(remembered));
        }

        Directory.CreateDirectory(Settings.DataDirectory);
        File.WriteAllText(Rejoin, "");
        using (var rejoining = new MemberRun(Settings))
        {
            // Different peers know different epochs.
            Assert.True(rejoining.Accepts(remembered with { Number = remembered.Number - 2 }));
            Assert.True(rejoining.Accepts(remembered));
            Assert.True(rejoining.Epoch.Number > remembered.Number);
            Assert.False(File.Exists(Rejoin));
        }

        Directory.Delete(Settings.DataDirectory, recursive: true);
        using var emptiedAgain = new MemberRun(Settings);
        Assert.False(emptiedAgain.Accepts(remembered));
    }

    [Fact]
    public void A_rejected_member_that_rejoins_peers_without_later_epochs_starts_normally_afterwards()
    {
        Restore(Backup(beyond: 3, out var remembered));
        using (var refused = new MemberRun(Settings))
        {
            refused.Accepts(remembered);
        }

        File.WriteAllText(Rejoin, "");
        using (var rejoining = new MemberRun(Settings))
        {
            Assert.True(rejoining.Accepts(default));
        }

        using var next = new MemberRun(Settings);
        Assert.Null(next.Failure);
    }

    [Fact]
    public void A_member_that_waits_to_rejoin_may_start_more_than_once()
    {
        Backup(beyond: 2, out var remembered);
        Directory.Delete(Settings.DataDirectory, recursive: true);
        Directory.CreateDirectory(Settings.DataDirectory);
        File.WriteAllText(Rejoin, "");
        new MemberRun(Settings).Dispose();

        using var rejoining = new MemberRun(Settings);

        Assert.True(rejoining.Accepts(remembered));
    }

    [Fact]
    public void Epochs_older_than_the_retained_ones_are_accepted()
    {
        using var run = new MemberRun(Settings);
        var first = run.Epoch;
        for (var times = 1; times <= 40; times++)
        {
            run.WriteAgain();
        }

        Assert.True(run.Accepts(first with { Id = Guid.NewGuid() }));
        Assert.False(run.Accepts(run.Epoch with { Id = Guid.NewGuid() }));
    }

    [Fact]
    public void Peer_epochs_survive_a_restart_and_never_decrease()
    {
        var (older, newer) = (new StorageEpoch(4, Guid.NewGuid()), new StorageEpoch(9, Guid.NewGuid()));
        using (var run = new MemberRun(Settings))
        {
            run.Registry.Receive("m3", new EpochExchange(newer, default, default));
            run.Registry.Receive("m3", new EpochExchange(older, default, newer));
        }

        using var next = new MemberRun(Settings);

        Assert.Equal(newer, next.Registry.For("m3").Receiver);
        Assert.Equal(default, next.Registry.For("m2").Receiver);
    }

    [Fact]
    public void A_peer_epoch_is_kept_until_the_peer_acknowledges_it()
    {
        var (before, copy, later) = (
            new StorageEpoch(3, Guid.NewGuid()), new StorageEpoch(5, Guid.NewGuid()), new StorageEpoch(6, Guid.NewGuid()));
        using var run = new MemberRun(Settings);
        run.Registry.Receive("m3", new EpochExchange(before, default, default));

        // A restored copy that wrote more often before it was detected, and whose response may be lost.
        run.Registry.Receive("m3", new EpochExchange(copy, default, default));
        Assert.Equal(before, run.Registry.For("m3").Receiver);

        run.Registry.Receive("m3", new EpochExchange(later, default, before));
        Assert.Equal(later, run.Registry.For("m3").Receiver);
    }

    [Fact]
    public void An_epoch_known_to_peers_is_acknowledged_if_this_member_had_it()
    {
        using var run = new MemberRun(Settings);
        var epoch = run.Epoch;
        Assert.Equal(default, run.Registry.For("m2").Acknowledged);

        run.Accepts(epoch);
        Assert.Equal(epoch, run.Registry.For("m2").Acknowledged);

        run.Accepts(epoch with { Id = Guid.NewGuid() });
        Assert.Equal(default, run.Registry.For("m2").Acknowledged);
    }

    [Fact]
    public void Corrupted_peer_epochs_do_not_prevent_the_start()
    {
        using (var run = new MemberRun(Settings))
        {
            run.Registry.Receive("m3", new EpochExchange(new StorageEpoch(9, Guid.NewGuid()), default, default));
        }

        File.WriteAllText(Path.Combine(Settings.DataDirectory, "peers"), "{}");

        using var next = new MemberRun(Settings);
        Assert.Equal(default, next.Registry.For("m3").Receiver);
    }

    public void Dispose() => _root.Dispose();

    /// <summary>Copies the directory while it is in use. The member then persists more state, and a peer records the last epoch.</summary>
    private string Backup(int beyond, out StorageEpoch remembered)
    {
        var backup = _root.PathOf("backup");
        using var run = new MemberRun(Settings);
        run.WriteAgain();
        Directory.CreateDirectory(backup);
        foreach (var file in new[] { "member", "progress" })
        {
            File.Copy(Path.Combine(Settings.DataDirectory, file), Path.Combine(backup, file));
        }

        for (var number = 0; number < beyond; number++)
        {
            run.WriteAgain();
        }

        remembered = run.Epoch;
        return backup;
    }

    private void Restore(string backup)
    {
        Directory.Delete(Settings.DataDirectory, recursive: true);
        Directory.Move(backup, Settings.DataDirectory);
    }

    private void AssertNames(string member, Exception? error)
    {
        var rejection = Assert.IsType<DataDirectoryException>(error);
        Assert.Contains(Settings.DataDirectory, rejection.Message, StringComparison.Ordinal);
        Assert.Contains($"member '{member}' has recorded a newer storage epoch", rejection.Message, StringComparison.Ordinal);
        Assert.Contains("replace-a-lost-data-directory", rejection.Message, StringComparison.Ordinal);
    }

    /// <summary>One run of the member, limited to its data directory.</summary>
    private sealed class MemberRun : IDisposable
    {
        private readonly DataDirectory _directory;

        public MemberRun(ConsensusSettings settings, StorageEpoch receivedEarlier = default)
        {
            Assert.True(Accepts(receivedEarlier));
            _directory = DataDirectory.Open(settings);
            Registry.Open(_directory, error => Failure ??= error);
        }

        public EpochRegistry Registry { get; } = TestEpochs.Create();

        public Exception? Failure { get; private set; }

        public StorageEpoch Epoch => Registry.For("m2").Sender;

        public void WriteAgain() => _directory.UpdateRecord(record => record);

        /// <summary>Whether the member continues when m2 reports this epoch for it.</summary>
        public bool Accepts(StorageEpoch remembered) =>
            Registry.Receive("m2", new EpochExchange(new StorageEpoch(1, Guid.NewGuid()), remembered, default)) == EpochVerdict.Accepted;

        public void Dispose()
        {
            Registry.Close();
            _directory.Dispose();
        }
    }
}
