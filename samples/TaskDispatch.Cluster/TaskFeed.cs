using System.Data.Common;
using System.Diagnostics;
using System.Globalization;
using TaskDispatch.Store;

namespace TaskDispatch.Cluster;

/// <summary>
/// A client of the service: enqueues tasks at a steady rate, remembers which were acknowledged, and checks them afterwards.
/// </summary>
public sealed class TaskFeed(ITaskStore store, double tasksPerSecond, int rounds) : IAsyncDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(50);

    private readonly HashSet<long> _acknowledged = [];
    private readonly Stopwatch _sinceStart = new();
    private CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    /// <summary>How many tasks the database has acknowledged.</summary>
    public int Acknowledged => _acknowledged.Count;

    /// <summary>The number of tasks generated so far, whether or not they were acknowledged.</summary>
    public int Generated => Math.Max(_acknowledged.Count, (int)(_sinceStart.Elapsed.TotalSeconds * tasksPerSecond));

    /// <summary>Starts the feed, or restarts it after <see cref="FinishAsync"/>.</summary>
    public void Start()
    {
        _stop.Dispose();
        _stop = new CancellationTokenSource();
        _sinceStart.Start();
        _running = Task.Run(() => EnqueueAsync(_stop.Token));
    }

    /// <summary>Stops generating tasks and waits until every acknowledged task has a result or progress stalls.</summary>
    public async Task<TaskVerdict> FinishAsync(TimeSpan timeout)
    {
        _sinceStart.Stop();
        await WaitAsync(() => Task.FromResult(_acknowledged.Count), Generated, timeout);
        await StopAsync();
        HashSet<long> done = [];
        await WaitAsync(async () => (done = await FindDoneAsync()).Count, _acknowledged.Count, timeout);
        var counts = await store.CountAsync(CancellationToken.None);
        return new TaskVerdict(_acknowledged.Count, done.Count, _acknowledged.Count - done.Count, counts);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    /// <summary>
    /// Waits until the count is reached. The timeout restarts on any progress, so a slow machine does not cause a failure.
    /// </summary>
    private static async Task WaitAsync(Func<Task<int>> count, int target, TimeSpan timeout)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        var sinceProgress = Stopwatch.StartNew();
        for (var (last, now) = (-1, await count()); now < target && sinceProgress.Elapsed < timeout; now = await count())
        {
            if (now > last)
            {
                sinceProgress.Restart();
                last = now;
            }

            await timer.WaitForNextTickAsync();
        }
    }

    private async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
    }

    private async Task EnqueueAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1 / tasksPerSecond));
        try
        {
            while (await timer.WaitForNextTickAsync(stop))
            {
                // Catch up on the backlog, because a client's load does not disappear while the database is locked.
                while (_acknowledged.Count < Generated)
                {
                    await EnqueueNextAsync(stop);
                }
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
        }
    }

    private async Task EnqueueNextAsync(CancellationToken stop)
    {
        var key = string.Create(CultureInfo.InvariantCulture, $"demo/{_acknowledged.Count + 1}");
        try
        {
            _acknowledged.Add(await store.EnqueueAsync(new NewTask(key, $"payload of {key}", rounds), stop));
        }
        catch (DbException)
        {
            // Retry with the same key, which makes the enqueue idempotent.
            await Task.Delay(RetryDelay, TimeProvider.System, stop);
        }
    }

    private async Task<HashSet<long>> FindDoneAsync()
    {
        const int Page = 1_000;
        HashSet<long> done = [];
        for (var after = 0L; ;)
        {
            var rows = await store.ListAsync(after, Page, CancellationToken.None);
            done.UnionWith(rows.Where(row => row.State == TaskState.Done && _acknowledged.Contains(row.Id)).Select(row => row.Id));
            if (rows.Count < Page)
            {
                return done;
            }

            after = rows[^1].Id;
        }
    }
}
