using Failover.Elections;

namespace Failover.Promotion;

/// <summary>
/// The members that balancing must not choose because a service has recently failed on them. The elections of a partition set or group run
/// the same service, so a failure in one applies to all. A failure in an ordinary election applies only to that election.
/// </summary>
internal sealed class FailedTargets(ClusterState state, DateTimeOffset now)
{
    private readonly Dictionary<string, HashSet<string>> _bySubject = [];

    /// <summary>Records the failures in the election's history.</summary>
    public void Add(ElectionState election)
    {
        if (FailureHistory.FindFailedMembers(election, now) is { Count: > 0 } members)
        {
            var subject = SubjectOf(election.Name);
            _bySubject.TryAdd(subject, []);
            _bySubject[subject].UnionWith(members);
        }
    }

    public bool Contains(string election, string member) =>
        _bySubject.Count > 0 && _bySubject.TryGetValue(SubjectOf(election), out var members) && members.Contains(member);

    /// <summary>The election's set or group, or else the election itself.</summary>
    public string SubjectOf(string election) => state.BalanceScopeOf(election) is { Length: > 0 } scope ? scope : election;
}
