using Failover.Raft;
using Failover.Shared;

namespace Failover.Tests.Diagnostics;

/// <summary>A task that nobody awaits does not fail silently.</summary>
public sealed class DiscardedTasksTests
{
    [Fact]
    public async Task A_failure_is_logged_with_its_operation_and_a_cancellation_is_not()
    {
        using var log = new LogRecorder();
        var transfer = new TaskCompletionSource();
        Task.CompletedTask.Discard(log);
        Task.FromCanceled(new CancellationToken(canceled: true)).Discard(log);
        transfer.Task.Discard(log);

        transfer.SetException(new InsufficientMemoryException());

        await log.WaitForAsync(1423, "transfer.Task");
        Assert.Single(log.Entries);
    }

    [Fact]
    public async Task A_background_flush_logs_only_an_unexpected_failure()
    {
        using var log = new LogRecorder();

        await LogFlusher.RunInBackgroundAsync(() => throw new ObjectDisposedException("log"), log);
        Assert.Empty(log.Entries);

        await LogFlusher.RunInBackgroundAsync(() => throw new InsufficientMemoryException(), log);
        Assert.Single(log.Of(1423));
    }
}
