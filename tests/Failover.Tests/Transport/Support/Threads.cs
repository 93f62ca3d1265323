namespace Failover.Tests.Transport;

internal static class Threads
{
    /// <summary>Runs something on another thread, and waits here until it has ended. False if it does not, as where this one holds its lock.</summary>
    public static bool Finishes(Action action)
    {
        var thread = new Thread(() => action()) { IsBackground = true };
        thread.Start();
        return thread.Join(Eventually.Limit);
    }
}
