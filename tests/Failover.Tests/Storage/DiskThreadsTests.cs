using System.Collections.Concurrent;
using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Storage;

/// <summary>A slow disk blocks no thread of the pool, which lease renewals need.</summary>
public sealed class DiskThreadsTests
{
    [Fact]
    public async Task The_vote_the_progress_record_and_the_probe_are_written_outside_the_pool()
    {
        var writers = new WriterRecorder();
        await using var disk = new DiskWatch("/data/m1", TimeProvider.System, NullLogger.Instance) { Flushes = new FlushTimer(writers) };
        await using var cluster = new RaftTestCluster(1) { Disk = disk };

        disk.Check(isAlone: true);
        await cluster.StartAllAsync();
        await cluster.ProposeAsync("a");

        Assert.Equal(["Failover disk"], writers.Threads.Distinct());
    }

    [Fact]
    public async Task A_hung_write_delays_no_other()
    {
        const int Writes = 8;
        for (var round = 0; round < 20; round++)
        {
            using var all = new Barrier(Writes);

            var writes = Enumerable.Range(0, Writes).Select(_ => DiskThreads.RunAsync(() => all.SignalAndWait(Eventually.Limit)));

            Assert.DoesNotContain(false, await Task.WhenAll(writes));
        }
    }

    [Fact]
    public Task A_failed_write_fails_its_caller() =>
        Assert.ThrowsAsync<IOException>(() => DiskThreads.RunAsync(() => throw new IOException("The disk is full.")));

    /// <summary>The clock is read just before and after each write, on the thread that writes.</summary>
    private sealed class WriterRecorder : TimeProvider
    {
        public ConcurrentQueue<string?> Threads { get; } = [];

        public override long GetTimestamp()
        {
            Threads.Enqueue(Thread.CurrentThread.Name);
            return base.GetTimestamp();
        }
    }
}
