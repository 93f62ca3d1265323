using Failover.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Redirects;

/// <summary>What this member knows about the leader of the election that a request belongs to.</summary>
/// <param name="Election">The name of the election.</param>
/// <param name="IsLeader">Whether this member may act as leader.</param>
/// <param name="IsOutOfDate">Whether this member is not connected to the cluster.</param>
/// <param name="Current">The election's state, or null if the election does not exist.</param>
internal readonly record struct LeaderView(string Election, bool IsLeader, bool IsOutOfDate, ElectionSnapshot? Current)
{
    /// <exception cref="ArgumentException">The election is not registered.</exception>
    public static LeaderView OfElection(IServiceProvider services, string election)
    {
        var local = services.GetElection(election);
        return new LeaderView(election, local.IsLeader, services.GetOutage(local) is not null, local.Current);
    }

    /// <exception cref="ArgumentException">The group is not registered.</exception>
    public static LeaderView OfKey(IServiceProvider services, ElectionKey key)
    {
        var operations = services.GetRequiredService<IFailoverOperations>();
        var isOutOfDate = operations.Outage is not null;
        if (services.GetRequiredService<IElectionGroups>().Find(key.Group, key.Key) is { } local)
        {
            return new LeaderView(key.Election, local.IsLeader, isOutOfDate, local.Current);
        }

        // Other members may have joined a key that this one has not read yet, or does not serve.
        if (operations.FindElection(key.Election) is not { } status)
        {
            return new LeaderView(key.Election, IsLeader: false, isOutOfDate, Current: null);
        }

        var isSelf = status.Leader?.Member == services.GetRequiredService<IFailoverCluster>().Member;
        var current = new ElectionSnapshot { Election = key.Election, Term = status.Term, Leader = status.Leader, IsSelf = isSelf };
        return new LeaderView(key.Election, IsLeader: false, isOutOfDate, current);
    }
}
