using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>A slow disk blocks no thread of the pool, which lease renewals need.</summary>
public sealed class DiskThreadsTests
{
    [Fact]
    public async Task A_write_runs_outside_the_pool() => Assert.False(await DiskThreads.RunAsync(() => Thread.CurrentThread.IsThreadPoolThread));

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
}
