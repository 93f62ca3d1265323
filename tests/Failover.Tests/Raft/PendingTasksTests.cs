using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class PendingTasksTests : IDisposable
{
    private readonly LogRecorder _log = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_drain_ends_although_it_runs_in_the_first_continuation_of_a_tracked_task()
    {
        var pending = new PendingTasks(_log);
        var work = new TaskCompletionSource();
        var drain = work.Task.ContinueWith(
            _ => pending.DrainAsync(), Token, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        pending.Track(work.Task);

        await Task.Run(work.SetResult, Token).SoonAsync();

        Assert.True((await drain).IsCompletedSuccessfully);
    }

    [Fact]
    public async Task A_drain_outlasts_a_failure_and_waits_for_a_task_that_was_added_later()
    {
        var pending = new PendingTasks(_log);
        var (first, second) = (new TaskCompletionSource(), new TaskCompletionSource());
        pending.Track(first.Task);
        var drain = pending.DrainAsync();

        pending.Track(second.Task);
        await Task.Run(() => first.SetException(new IOException("disk error")), Token);

        await _log.WaitForAsync(1423, "disk error");
        Assert.False(drain.IsCompleted);
        second.SetResult();
        await drain.SoonAsync();
    }
}
