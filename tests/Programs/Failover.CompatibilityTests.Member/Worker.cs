using System.Diagnostics;

namespace Failover.CompatibilityTests.Member;

/// <summary>Prints, again and again, that it may act: the election, its term, and the time just before and just after it asked.</summary>
internal sealed class Worker : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        while (!lost.IsCancellationRequested)
        {
            // The same clock in every process of a machine.
            var before = Stopwatch.GetTimestamp();
            if (leadership.IsHeld)
            {
                Console.WriteLine($"held {leadership.Election} {leadership.Term} {before} {Stopwatch.GetTimestamp()}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, lost);
        }
    }
}
