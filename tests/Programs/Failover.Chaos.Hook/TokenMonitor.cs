using System.Diagnostics;

namespace Failover.Chaos.Hook;

/// <summary>
/// Measures, on a dedicated thread, the delay between the end of a leadership and the cancellation of its token (safety rule 5).
/// </summary>
internal sealed class TokenMonitor(ILeaderElection election, MemberControl control)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(2);

    /// <summary>A longer gap between samples means that this thread was not scheduled either, so the gap is not counted.</summary>
    private static readonly TimeSpan MaxSampleGap = TimeSpan.FromMilliseconds(50);

    public static void Start(ILeaderElection election, MemberControl control) =>
        new Thread(new TokenMonitor(election, control).Run) { IsBackground = true, Name = "Chaos: token monitor", Priority = ThreadPriority.AboveNormal }.Start();

    private void Run()
    {
        Leadership? watched = null;
        TimeSpan late = default;
        var last = Stopwatch.GetTimestamp();
        while (true)
        {
#pragma warning disable RS0030 // A thread that samples a clock.
            Thread.Sleep(Interval);
#pragma warning restore RS0030
            var gap = Stopwatch.GetElapsedTime(last);
            last = Stopwatch.GetTimestamp();
            watched ??= election.Leadership;
            if (watched is null || watched.IsHeld)
            {
                continue;
            }

            // The leadership has ended. Count the time until the cancellation, except while this process was not scheduled.
            if (watched.Token.IsCancellationRequested)
            {
                Interlocked.Increment(ref control[MemberControl.EndsWatched]);
                (watched, late) = (null, default);
            }
            else if (gap < MaxSampleGap)
            {
                late += gap;
                control[MemberControl.LatestTokenMilliseconds] = Math.Max(control[MemberControl.LatestTokenMilliseconds], (int)late.TotalMilliseconds);
            }
        }
    }
}
