namespace Failover.Leaderships;

/// <summary>An event to deliver to every leadership handler of an election. The two names are for logging.</summary>
internal sealed record LeadershipEvent(string Election, string Method, Func<ILeadershipHandler, CancellationToken, Task> InvokeAsync)
{
    public static LeadershipEvent Elected(Leadership leadership) =>
        new(leadership.Election, nameof(ILeadershipHandler.OnElectedAsync), (handler, cancellationToken) =>
            handler.OnElectedAsync(leadership, cancellationToken));

    public static LeadershipEvent Revoked(Leadership leadership) =>
        new(leadership.Election, nameof(ILeadershipHandler.OnRevokedAsync), (handler, cancellationToken) =>
            handler.OnRevokedAsync(leadership, cancellationToken));

    public static LeadershipEvent LeaderChanged(ElectionSnapshot snapshot) =>
        new(snapshot.Election, nameof(ILeadershipHandler.OnLeaderChangedAsync), (handler, cancellationToken) =>
            handler.OnLeaderChangedAsync(snapshot, cancellationToken));
}
