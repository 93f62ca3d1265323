using System.Diagnostics;

namespace Failover.CompatibilityTests.Member;

/// <summary>
/// While it holds the leadership, repeatedly prints the election, the term, and the times just before and after the check.
/// </summary>
internal sealed class Worker : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        while (!lost.IsCancellationRequested)
        {
            // All processes on a machine share this clock.
            var before = Stopwatch.GetTimestamp();
            if (leadership.IsHeld)
            {
                Console.WriteLine($"held {leadership.Election} {leadership.Term} {before} {Stopwatch.GetTimestamp()}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, lost);
        }
    }
}
