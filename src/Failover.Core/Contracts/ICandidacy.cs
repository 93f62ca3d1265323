namespace Failover;

/// <summary>
/// This member's part in one election of a group. Disposing it leaves the election, as <see cref="IElectionGroups.LeaveAsync"/> does.
/// Thread-safe.
/// </summary>
/// <remarks>
/// Once the member has left, the streams of <see cref="ILeaderElection.WatchAsync"/> end, and
/// <see cref="ILeaderElection.WaitForLeadershipAsync"/> throws a <see cref="FailoverException"/>. Joining again returns a new instance.
/// </remarks>
public interface ICandidacy : ILeaderElection, IAsyncDisposable
{
    /// <summary>The group and the key of the election.</summary>
    ElectionKey Key { get; }
}
