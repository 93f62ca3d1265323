namespace Failover.IntegrationTests.HostFaults;

/// <summary>Injects one fault into the application of one member. Thread-safe.</summary>
internal sealed class FaultSwitch(HostFault fault)
{
    public const string Message = "injected fault";

    private readonly TaskCompletionSource _ended = new();
    private volatile bool _hasBegun;
    private volatile bool _wasReached;

    /// <summary>Whether a call has thrown or blocked.</summary>
    public bool WasReached => _wasReached;

    public bool IsActiveAt(CallSite site) => site == fault.Site && _hasBegun && !_ended.Task.IsCompleted;

    public void Begin() => _hasBegun = true;

    /// <summary>Ends the fault, and lets the blocked calls return.</summary>
    public void End() => _ended.TrySetResult();

    /// <summary>Throws or blocks if the fault is active at this site.</summary>
    public void Reach(CallSite site)
    {
        if (!IsActiveAt(site))
        {
            return;
        }

        _wasReached = true;
        if (!fault.Blocks)
        {
            throw new InvalidOperationException(Message);
        }

        // The members share one thread pool, which replaces a thread that waits for a task.
        _ended.Task.GetAwaiter().GetResult();
    }
}
