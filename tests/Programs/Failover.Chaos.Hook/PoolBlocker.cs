using System.Diagnostics;

namespace Failover.Chaos.Hook;

/// <summary>Fills the thread pool with blocking work on request. Runs on a dedicated thread.</summary>
internal sealed class PoolBlocker(MemberControl control)
{
    /// <summary>More than the number of threads that the pool can start while a test blocks it.</summary>
    private const int WorkItems = 2_000;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(10);

    public static void Start(MemberControl control) =>
        new Thread(new PoolBlocker(control).Run) { IsBackground = true, Name = "Chaos: pool blocker" }.Start();

    private void Run()
    {
        while (true)
        {
            Wait(Interval);
            if (Interlocked.Exchange(ref control[MemberControl.BlockMilliseconds], 0) is > 0 and var milliseconds)
            {
                Block(TimeSpan.FromMilliseconds(milliseconds));
                Interlocked.Increment(ref control[MemberControl.Blocks]);
            }
        }
    }

    private static void Block(TimeSpan length)
    {
        var began = Stopwatch.GetTimestamp();
        for (var number = 0; number < WorkItems; number++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => WaitUntil(began, length), null);
        }

        WaitUntil(began, length);
    }

    private static void WaitUntil(long began, TimeSpan length)
    {
        if (length - Stopwatch.GetElapsedTime(began) is var left && left > TimeSpan.Zero)
        {
            Wait(left);
        }
    }

#pragma warning disable RS0030 // Blocking is intentional.
    private static void Wait(TimeSpan time) => Thread.Sleep(time);
#pragma warning restore RS0030
}
