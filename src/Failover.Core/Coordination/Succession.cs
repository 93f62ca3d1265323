using Failover.Elections;

namespace Failover.Coordination;

/// <summary>The order in which voters start a Raft election once the coordinator is known to be gone (docs/design/raft.md).</summary>
internal static class Succession
{
    /// <summary>
    /// Returns how many voters precede this one. Voters with an open session that lead nothing come first, so that one crash does not
    /// affect both roles. Other voters with a session follow, then the rest. Members with the same state compute the same order.
    /// </summary>
    public static int RankOf(string self, string lost, IEnumerable<string> members, ClusterState state)
    {
        var leaders = state.Elections.Values.Select(election => election.Leader?.Member).OfType<string>().ToHashSet(StringComparer.Ordinal);
        return members
            .Where(member => member != lost)
            .OrderBy(member => state.SessionOf(member) is null)
            .ThenBy(leaders.Contains)
            .ThenBy(member => member, StringComparer.Ordinal)
            .TakeWhile(member => member != self)
            .Count();
    }
}
