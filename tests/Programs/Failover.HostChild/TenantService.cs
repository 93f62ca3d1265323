using System.Diagnostics;

namespace Failover.HostChild;

/// <summary>Prints a timestamp before which its leadership had begun, and one after which it was still held.</summary>
internal sealed class TenantService(ElectionKey tenant) : LeaderService
{
    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        if (leadership.IsHeld)
        {
            Console.WriteLine($"began {Stopwatch.GetTimestamp()} {tenant.Key}:{leadership.Term} .");
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var at = Stopwatch.GetTimestamp();
        if (leadership.IsHeld)
        {
            Console.WriteLine($"ends {at} {tenant.Key}:{leadership.Term} .");
        }
    }
}
