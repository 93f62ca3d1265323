using Comparison.Columns;
using Comparison.Measuring;

namespace Comparison.Serving;

/// <summary>A lease that is no longer being renewed.</summary>
/// <param name="Member">Its holder.</param>
/// <param name="Seconds">The time until it expires.</param>
/// <param name="Duration">The duration of a full lease, in seconds.</param>
internal sealed record Countdown(string Member, double Seconds, double Duration)
{
    /// <summary>Returns null if the lease is being renewed or has ended, or if its holder has shut down.</summary>
    public static Countdown? Of(Column column, long now)
    {
        if (column.Ledger.Leases() is not [.., var lease] || now >= lease.Ended)
        {
            return null;
        }

        var isExpiring = column.Note(lease.Instance.Member) switch
        {
            "frozen" or "partitioned" => true,
            "stopping" => false,
            _ => now - lease.Renewed > Lease.Overdue,
        };
        return isExpiring ? new Countdown(lease.Instance.Member, (lease.Expires - now) / 1e9, Column.LeaseSeconds) : null;
    }
}
