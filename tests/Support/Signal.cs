namespace Failover.TestSupport;

/// <summary>Lets a test wait for a condition on state that is changed by other threads, without polling.</summary>
internal sealed class Signal
{
    private volatile TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Raise()
    {
        // Atomic, so that concurrent calls cannot drop a task that a waiter has already read.
        Interlocked.Exchange(ref _changed, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
    }

    public Task UntilAsync(Func<bool> condition, string what) => UntilAsync(condition, () => what);

    public async Task UntilAsync(Func<bool> condition, Func<string> describe)
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        while (true)
        {
            var changed = _changed;
            if (condition())
            {
                return;
            }

            try
            {
                await changed.Task.WaitAsync(limit.Token);
            }
            catch (OperationCanceledException)
            {
                throw new TimeoutException($"Timed out after {Eventually.Limit.TotalSeconds} s: {describe()}");
            }
        }
    }
}
