using System.Collections.Concurrent;
using Failover.Shared;

namespace Failover.Tests.Storage;

public sealed class DedicatedThreadsTests
{
    private readonly DedicatedThreads _threads;
    private volatile bool _isShortOfThreads;

    public DedicatedThreadsTests() => _threads = new("test") { StartThread = StartUnlessShort };

    [Fact]
    public async Task A_lasting_backlog_of_short_work_gets_the_configured_number_of_threads()
    {
        const int parallelism = 3;
        var threads = new DedicatedThreads("backlog") { Parallelism = parallelism };
        ConcurrentDictionary<int, bool> used = [];
        var isOver = false;

        for (var item = 0; item < 100; item++)
        {
            threads.Post(Repeat);
        }

        try
        {
            await Eventually.TrueAsync(() => used.Count >= parallelism);
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }

        void Repeat()
        {
            used[Environment.CurrentManagedThreadId] = true;
            if (!Volatile.Read(ref isOver))
            {
                threads.Post(Repeat);
            }
        }
    }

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

    [Fact]
    public async Task A_reserved_thread_serves_work_during_a_shortage_and_exits_when_it_is_released()
    {
        _threads.ReserveThread();
        _isShortOfThreads = true;

        // Longer than any other thread stays idle.
        await Task.Delay(TimeSpan.FromMilliseconds(600), TimeProvider.System, TestContext.Current.CancellationToken);
        var thread = await FindThreadAsync().SoonAsync();

        Assert.Equal("test", thread.Name);
        _threads.ReleaseThread();
        await Eventually.TrueAsync(() => !thread.IsAlive);
    }

    [Fact]
    public async Task Work_runs_on_the_thread_pool_if_no_thread_can_be_started()
    {
        _isShortOfThreads = true;
        var isOnPool = new TaskCompletionSource<bool>();

        _threads.Post(() => isOnPool.SetResult(Thread.CurrentThread.IsThreadPoolThread));

        Assert.True(await isOnPool.Task.SoonAsync());
    }

    [Fact]
    public async Task Work_behind_blocked_work_runs_during_a_shortage()
    {
        var (started, release) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), new ManualResetEventSlim());
        _threads.Post(() =>
        {
            started.SetResult();
            release.Wait();
        });
        await started.Task.SoonAsync();
        _isShortOfThreads = true;

        try
        {
            await FindThreadAsync().SoonAsync();
        }
        finally
        {
            release.Set();
        }
    }

    private void StartUnlessShort(Thread thread)
    {
        if (_isShortOfThreads)
        {
#pragma warning disable CA2201 // The runtime throws this exception if it cannot start a thread.
            throw new OutOfMemoryException();
#pragma warning restore CA2201
        }

        thread.UnsafeStart();
    }

    private async Task<Thread> FindThreadAsync()
    {
        await _threads;
        return Thread.CurrentThread;
    }
}
