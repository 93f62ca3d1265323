using System.Collections.Concurrent;
using Failover.Raft;

namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>Makes a member miss every count of its votes until <see cref="End"/> is called.</summary>
internal sealed class MissedCounts
{
    private readonly ConcurrentQueue<long> _raftTerms = [];
    private readonly CampaignRunner _campaigns;
    private readonly int _voters;

    /// <param name="cluster">The cluster.</param>
    /// <param name="member">A running member.</param>
    /// <param name="miss">Runs for each vote. By default it cancels the count, as DotNext's timer does.</param>
    public MissedCounts(DotNextCluster cluster, string member, Action? miss = null)
    {
        miss ??= static () => throw new OperationCanceledException();
        _voters = cluster.Members.Count;
        _campaigns = cluster.LogOf(member).Node.Campaigns;
        _campaigns.Counting = ballot =>
        {
            _raftTerms.Enqueue(ballot.RaftTerm);
            miss();
        };
    }

    /// <summary>The Raft terms in which votes were counted.</summary>
    public long[] RaftTerms => [.. _raftTerms.Distinct()];

    /// <summary>Waits until at least two more counts have begun.</summary>
    public Task UntilRepeatedAsync()
    {
        var expected = _raftTerms.Count + (2 * _voters);
        return Eventually.TrueAsync(() => _raftTerms.Count >= expected, () => $"{_raftTerms.Count} of {expected} votes were counted");
    }

    public void End() => _campaigns.Counting = null;
}
