namespace Failover;

/// <summary>
/// The base class for work that runs only on the leader. Register it with <c>AddLeaderService</c>. A new instance is created in a new
/// dependency injection scope for each leadership. For work that repeats, implement <see cref="ILeaderRound"/> instead.
/// </summary>
/// <remarks>
/// The service starts when the leadership begins. When the leadership ends, <c>lost</c> is cancelled and the task is awaited; during a
/// handover, no successor is promoted until the task completes. Two runs for the same election never overlap in one process. If the
/// service throws, the member by default resigns and is quarantined. If it returns while the leadership is held, the member remains the
/// leader, unless a <c>ProgressTimeout</c> expires. A cancellation while the host is stopping counts as a return, so the service may also
/// observe <c>ApplicationStopping</c>.
/// </remarks>
public abstract class LeaderService
{
    /// <summary>Does the leader's work until <paramref name="lost"/> is cancelled.</summary>
    /// <param name="leadership">The leadership. Send its <see cref="Leadership.Term"/> with every write.</param>
    /// <param name="lost">
    /// Cancelled when the work must stop. It is <see cref="Leadership.Token"/> unless the election has several services. Each then has its
    /// own token, so that one's cancellation callbacks cannot delay the others.
    /// </param>
    protected internal abstract Task ExecuteAsync(Leadership leadership, CancellationToken lost);
}
