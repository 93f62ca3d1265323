namespace Failover.Raft;

/// <summary>
/// Whether it is this member's turn to campaign. A turn stays due until it is used or a live leader makes it unnecessary, however often a
/// wait for it is interrupted.
/// </summary>
/// <remarks>Thread-safe; one waiter at a time.</remarks>
internal sealed class CampaignTurn
{
    private readonly Lock _lock = new();
    private volatile TaskCompletionSource<bool> _wait = new();
    private bool _isDue;

    /// <summary>The latest wait. Completing it with false interrupts that wait and no later one.</summary>
    public TaskCompletionSource<bool> CurrentWait => _wait;

    public void Begin()
    {
        lock (_lock)
        {
            _isDue = true;
            _wait.TrySetResult(true);
        }
    }

    public void End()
    {
        lock (_lock)
        {
            _isDue = false;
        }
    }

    /// <summary>Returns true when the turn is due, or false if the wait was interrupted.</summary>
    public Task<bool> WaitAsync(CancellationToken token)
    {
        lock (_lock)
        {
            _wait = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            return _isDue ? Task.FromResult(true) : _wait.Task.WaitAsync(token);
        }
    }
}
