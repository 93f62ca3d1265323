namespace Failover.Tests.Transport;

internal static class Threads
{
    /// <summary>
    /// Runs an action on another thread and waits for it. Returns false if it blocks, for example on a lock that this thread holds.
    /// </summary>
    public static bool Finishes(Action action)
    {
        var thread = new Thread(() => action()) { IsBackground = true };
        thread.Start();
        return thread.Join(Eventually.Limit);
    }
}
