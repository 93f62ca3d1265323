namespace Failover.Leaderships;

/// <summary>The application's handle on an election of a group, from one join until the next leave.</summary>
internal sealed class JoinedElection(ElectionGroups groups, ElectionKey key, LeaderElection election) : ICandidacy
{
    /// <inheritdoc />
    public ElectionKey Key => key;

    /// <inheritdoc />
    public string Name => election.Name;

    /// <inheritdoc />
    public ElectionSnapshot Current => election.Current;

    /// <inheritdoc />
    public bool IsLeader => election.IsLeader;

    /// <inheritdoc />
    public Leadership? Leadership => election.Leadership;

    public LeaderElection Election => election;

    /// <summary>Completes when the previous candidacy with this key has ended, so that their leader services never overlap.</summary>
    public required Task PreviousLeave { get; init; }

    /// <summary>Whether the key was joined as part of a list, by <c>SetAsync</c> or a key source.</summary>
    public required bool IsFromKeyList { get; init; }

    /// <summary>Whether a join has found the candidacy in the cluster's state, so that a repeated list need not wait for it.</summary>
    public bool IsRecorded { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Null until the member begins to leave. The task completes when it has left and its leader services have ended.</summary>
    public Task? LeaveTask { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <inheritdoc />
    public Task<Leadership> WaitForLeadershipAsync(CancellationToken cancellationToken = default) =>
        election.WaitForLeadershipAsync(cancellationToken);

    /// <inheritdoc />
    public IAsyncEnumerable<ElectionSnapshot> WatchAsync(CancellationToken cancellationToken = default) =>
        election.WatchAsync(cancellationToken);

    /// <inheritdoc />
    public Task ResignAsync(string? reason = null, CancellationToken cancellationToken = default) =>
        election.ResignAsync(reason, cancellationToken);

    /// <inheritdoc />
    public void ReportPosition(long position) => groups.ReportPosition(this, position);

    /// <inheritdoc />
    public Task<ElectionSnapshot> HandOverAsync(string? target = null, CancellationToken cancellationToken = default) =>
        election.HandOverAsync(target, cancellationToken);

    /// <inheritdoc />
    public Task<Leadership> ConfirmAsync(CancellationToken cancellationToken = default) => election.ConfirmAsync(cancellationToken);

    /// <inheritdoc />
    public ValueTask DisposeAsync() => new(groups.LeaveAsync(this));
}
