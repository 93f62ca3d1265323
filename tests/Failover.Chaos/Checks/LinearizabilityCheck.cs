using System.Globalization;
using System.Text;

namespace Failover.Chaos.Checks;

/// <summary>
/// Searches for an order of operations that is consistent with their responses and timing, using the algorithm of Wing and Gong with
/// Lowe's memoization. Linearizability is local (Herlihy and Wing), so each object is checked separately.
/// </summary>
/// <remarks>
/// The caller omits leadership operations without a response: such a confirmation proves nothing, and the members' records show whether
/// a handover took place. An operator command that times out is retried with the same key, and spans from the first attempt to the last
/// response. If no response ever arrives, it stays open forever.
/// </remarks>
internal static class LinearizabilityCheck
{
    private const long Never = long.MaxValue;

    /// <summary>Describes the operation that no order explains, or returns null if the history is linearizable.</summary>
    public static string? Violation(IEnumerable<IElectionOperation> operations) => operations
        .GroupBy(operation => operation.About)
        .Select(about => Search([.. about.OrderBy(operation => operation.ReturnedNanoseconds).ThenBy(operation => operation.InvokedNanoseconds)]))
        .FirstOrDefault(violation => violation is not null);

    private static string? Search(IElectionOperation[] calls)
    {
        var seen = new HashSet<(string Done, ElectionModel State)>();
        var open = new Stack<(bool[] Done, ElectionModel State)>([(new bool[calls.Length], ElectionModel.Empty)]);
        var furthest = 0;
        while (open.TryPop(out var at))
        {
            var first = Array.IndexOf(at.Done, false);
            if (first < 0 || calls[first].ReturnedNanoseconds == Never)
            {
                // The remaining operations have no response, and may never have taken effect.
                return null;
            }

            furthest = Math.Max(furthest, first);

            // The operation that returned first must take effect before any that was invoked later.
            for (var i = calls.Length - 1; i >= first; i--)
            {
                if (!at.Done[i] && calls[i].InvokedNanoseconds <= calls[first].ReturnedNanoseconds && calls[i].ApplyTo(at.State) is { } next
                    && !IsRedundant(calls, at, i, next))
                {
                    var done = (bool[])at.Done.Clone();
                    done[i] = true;
                    if (seen.Add((Key(done), next)))
                    {
                        open.Push((done, next));
                    }
                }
            }
        }

        return $"Not linearizable: no order of {calls.Length} operations on {calls[furthest].About} explains the {calls[furthest]}.";
    }

    /// <summary>
    /// Prunes operations without a response: tries only those that change the state, and only the earliest of equivalent ones.
    /// </summary>
    private static bool IsRedundant(IElectionOperation[] calls, (bool[] Done, ElectionModel State) at, int i, ElectionModel next) => calls[i].ReturnedNanoseconds == Never
        && (next == at.State
            || Enumerable.Range(0, i).Any(j => !at.Done[j] && calls[j].ReturnedNanoseconds == Never && calls[j].ApplyTo(at.State) == next));

    /// <summary>Encodes the length of the completed prefix and the completed operations after it.</summary>
    private static string Key(bool[] done)
    {
        var first = Array.IndexOf(done, false);
        var key = new StringBuilder().Append(first);
        for (var i = Math.Max(first, 0); i < done.Length; i++)
        {
            if (done[i])
            {
                key.Append(CultureInfo.InvariantCulture, $",{i}");
            }
        }

        return key.ToString();
    }
}
