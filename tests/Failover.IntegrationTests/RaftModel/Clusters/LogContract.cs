using Failover.Raft;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>What the core always relies on: the contract of <see cref="IReplicatedLog"/> and its observer.</summary>
internal static class LogContract
{
    public static void Check(IRaftCluster cluster)
    {
        var known = new Dictionary<long, AppliedEntry>();
        var leaders = new Dictionary<long, string>();
        foreach (var process in cluster.Processes)
        {
            Assert.Null(process.Failure);
            CheckOrder(process.Applied, cluster.Members.Count);
            foreach (var entry in process.Applied)
            {
                // Invariant "agreement": all members always have the same entry at the same index.
                Assert.Equal(entry, known.GetValueOrDefault(entry.Index, entry));
                known[entry.Index] = entry;
            }

            foreach (var (raftTerm, lastIndex) in process.Became)
            {
                Assert.Equal(process.Member, leaders.GetValueOrDefault(raftTerm, process.Member));
                leaders[raftTerm] = process.Member;

                // A new leader has applied every entry of earlier Raft terms.
                Assert.DoesNotContain(process.Applied, entry => entry.RaftTerm < raftTerm && entry.Index > lastIndex);
            }

            var terms = process.Became.Select(became => became.RaftTerm).ToArray();
            Assert.Equal(terms.Distinct().Order(), terms);
        }

        CheckOrder([.. known.Values.OrderBy(entry => entry.Index)], cluster.Members.Count);
    }

    /// <summary>Raft terms never decrease, and each leadership begins with an empty entry that is not applied.</summary>
    private static void CheckOrder(AppliedEntry[] entries, int members)
    {
        // DotNext does not elect a single voter, which therefore has no initial entry. The model's has one.
        var begins = members == 1 ? 0 : 1;
        var last = new AppliedEntry(0, 0, "");
        foreach (var entry in entries)
        {
            Assert.True(entry.RaftTerm >= last.RaftTerm, $"{entry} after {last}");
            if (entry.RaftTerm == last.RaftTerm)
            {
                Assert.Equal(last.Index + 1, entry.Index);
            }
            else
            {
                Assert.True(entry.Index > last.Index + begins, $"{entry} after {last}");
            }

            last = entry;
        }
    }
}
