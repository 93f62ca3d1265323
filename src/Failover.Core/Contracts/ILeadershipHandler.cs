namespace Failover;

/// <summary>
/// Receives an election's leadership events, in order and one at a time. A handler that is slow or throws affects only its own later calls,
/// never the cluster or other handlers.
/// </summary>
/// <remarks>
/// An event may be out of date when it is delivered; check <see cref="Leadership.IsHeld"/> for the current state. While a call has not
/// returned, the handler's later events are queued in memory.
/// </remarks>
public interface ILeadershipHandler
{
    /// <summary>Called when this member becomes the leader.</summary>
    /// <param name="leadership">The leadership, with its term.</param>
    /// <param name="cancellationToken">Cancelled when the host stops.</param>
    Task OnElectedAsync(Leadership leadership, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Called when a leadership of this member ends.</summary>
    /// <param name="leadership">The leadership that ended.</param>
    /// <param name="cancellationToken">Cancelled when the host stops.</param>
    Task OnRevokedAsync(Leadership leadership, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Called when the election gets a new leader or becomes vacant.</summary>
    /// <param name="snapshot">The state after the change.</param>
    /// <param name="cancellationToken">Cancelled when the host stops.</param>
    Task OnLeaderChangedAsync(ElectionSnapshot snapshot, CancellationToken cancellationToken) => Task.CompletedTask;
}
