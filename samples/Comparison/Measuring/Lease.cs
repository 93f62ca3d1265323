namespace Comparison.Measuring;

/// <summary>A leader's lease during a series of regular renewals. All times are in nanoseconds.</summary>
/// <param name="Instance">The leader's process.</param>
/// <param name="Began">The first renewal.</param>
/// <param name="Renewed">The last renewal.</param>
/// <param name="Expires">When the lease expires without another renewal.</param>
internal sealed record Lease(ProcessInstance Instance, long Began, long Renewed, long Expires)
{
    /// <summary>A renewal is overdue after this time, which is more than twice the usual interval.</summary>
    public const long Overdue = 600_000_000;

    /// <summary>When it expired or will expire, or the earlier time at which its process exited or the next series began.</summary>
    public long Ended { get; init; }
}
