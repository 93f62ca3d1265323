using System.Collections.Concurrent;
using Failover.Storage;

namespace Failover.Tests.Storage;

public sealed class DedicatedThreadsTests
{
    private readonly DedicatedThreads _threads = new("test");

    [Fact]
    public async Task All_work_starts_although_all_of_it_blocks()
    {
        const int count = 100;
        var (release, started) = (new ManualResetEventSlim(), 0);
        for (var i = 0; i < count; i++)
        {
            _threads.Post(() =>
            {
                Interlocked.Increment(ref started);
                release.Wait();
            });
        }

        try
        {
            await Eventually.TrueAsync(() => Volatile.Read(ref started) == count);
        }
        finally
        {
            release.Set();
        }
    }

    [Fact]
    public async Task Asynchronous_methods_share_threads_and_keep_their_own_context()
    {
        const int count = 10_000;
        var (threads, local, release) = (new ConcurrentBag<Thread>(), new AsyncLocal<int>(), new TaskCompletionSource());

        var runs = Enumerable.Range(0, count).Select(RunAsync).ToArray();
        await Eventually.TrueAsync(() => threads.Count == count);
        release.SetResult();

        Assert.Equal(Enumerable.Range(0, count), await Task.WhenAll(runs).SoonAsync());
        Assert.InRange(threads.Distinct().Count(), 1, count / 10);

        async Task<int> RunAsync(int number)
        {
            local.Value = number;
            await _threads;
            threads.Add(Thread.CurrentThread);
            await release.Task;
            return local.Value;
        }
    }

    [Fact]
    public async Task An_idle_thread_exits_and_later_work_gets_a_new_one()
    {
        var first = await FindThreadAsync().SoonAsync();
        await Task.Yield();
        await Eventually.TrueAsync(() => !first.IsAlive);

        Assert.NotSame(first, await FindThreadAsync().SoonAsync());
    }

    private async Task<Thread> FindThreadAsync()
    {
        await _threads;
        return Thread.CurrentThread;
    }
}
