using System.Net;
using DotNext.Net.Cluster;
using Failover.Raft;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Raft;

public sealed class HardStateStoreTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>A membership change closes the log while Raft messages are still being handled.</summary>
    [Fact]
    public async Task Closing_waits_for_a_pending_write_and_a_later_one_is_no_disk_failure()
    {
        await using var cluster = new RaftTestCluster(1);
        var settings = cluster.SettingsOf("m1");
        var gate = new BlockingClock();
        await using var disk = new DiskWatch(settings.DataDirectory, TimeProvider.System, NullLogger.Instance) { Flushes = new(gate) };
        using var directory = DataDirectory.Open(settings, disk);
        Directory.CreateDirectory(directory.RaftPath);
        Exception? failure = null;
        var store = new HardStateStore(directory, error => failure = error);

        store.Raise(7, forgetVote: true);
        var pending = store.PersistAsync(Token);
        var closing = store.DisposeAsync();
        gate.Opened.SetResult();
        await pending;
        await closing;
        store.Raise(8, forgetVote: true);

        await Assert.ThrowsAsync<ObjectDisposedException>(() => store.PersistAsync(Token).AsTask());
        Assert.Null(failure);
        Assert.Equal(7, HardStateFile.Read(new DirectoryFiles(settings.DataDirectory).HardState)?.RaftTerm);
    }

    /// <summary>A member that lost this vote in a crash could vote for a second candidate in the same Raft term.</summary>
    [Fact]
    public async Task Rule10_a_vote_that_is_cast_during_a_flush_needs_another_flush()
    {
        await using var cluster = new RaftTestCluster(1);
        var settings = cluster.SettingsOf("m1");
        var gate = new BlockingClock();
        await using var disk = new DiskWatch(settings.DataDirectory, TimeProvider.System, NullLogger.Instance) { Flushes = new(gate) };
        using var directory = DataDirectory.Open(settings, disk);
        Directory.CreateDirectory(directory.RaftPath);
        var path = new DirectoryFiles(settings.DataDirectory).HardState;
        await using (var store = new HardStateStore(directory, error => Assert.Fail(error.Message)))
        {
            store.Raise(7, forgetVote: true);
            var pending = store.PersistAsync(Token);
            store.Vote(ClusterMemberId.FromEndPoint(new IPEndPoint(IPAddress.Loopback, 7102)));
            gate.Opened.SetResult();
            await pending;

            Assert.False(store.IsPersisted);
            await store.PersistAsync(Token);
            Assert.True(store.IsPersisted);
        }

        Assert.NotNull(HardStateFile.Read(path)?.Vote);
    }

    /// <summary>Holds a timed write back, because the disk thread reads the clock just before it writes.</summary>
    private sealed class BlockingClock : TimeProvider
    {
        public TaskCompletionSource Opened { get; } = new();

        public override long GetTimestamp()
        {
            Opened.Task.Wait(TimeSpan.FromMinutes(1));
            return base.GetTimestamp();
        }
    }
}
