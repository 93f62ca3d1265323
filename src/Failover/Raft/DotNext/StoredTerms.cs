using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace Failover.Raft;

/// <summary>Reads the Raft terms of stored entries. An index and a Raft term identify an entry.</summary>
internal static class StoredTerms
{
    public static async ValueTask<long[]> ReadTermsAsync(this WriteAheadLog log, long startIndex, long endIndex)
    {
        if (startIndex > endIndex || endIndex == 0)
        {
            return [];
        }

        using var reader = await log.ReadAsync(startIndex, endIndex).ConfigureAwait(false);
        return [.. reader.Select(entry => entry.Term)];
    }

    /// <summary>
    /// Counts the leading entries of a batch that the log has already. DotNext would write them again and truncate what follows, so a late
    /// repetition of a request would remove entries that were acknowledged.
    /// </summary>
    public static async ValueTask<int> CountKnownAsync(this WriteAheadLog log, List<BinaryLogEntry> batch, long startIndex)
    {
        var known = (int)Math.Clamp(log.LastCommittedEntryIndex - startIndex + 1, 0, batch.Count);
        var lastIndex = Math.Min(log.LastEntryIndex, startIndex + batch.Count - 1);
        foreach (var term in await log.ReadTermsAsync(startIndex + known, lastIndex).ConfigureAwait(false))
        {
            if (batch[known].Term != term)
            {
                break;
            }

            known++;
        }

        return known;
    }
}
