namespace Failover.Shared;

/// <summary>Adds cancellation to a query over many items.</summary>
internal static class SequenceExtensions
{
    /// <summary>Returns the same items, and checks the token before each.</summary>
    public static IEnumerable<T> ThrowingWhenCancelled<T>(this IEnumerable<T> items, CancellationToken cancellationToken)
    {
        foreach (var item in items)
        {
            cancellationToken.ThrowIfCancellationRequested();
            yield return item;
        }
    }
}
