using System.Collections.ObjectModel;
using Failover.Audit;
using Failover.Elections;
using Failover.Operations;

namespace Failover.Membership;

/// <summary>This member's latest cluster state, for readers outside the driver loop. Thread-safe; readers never block the driver.</summary>
internal sealed class ClusterFeed
{
    private TaskCompletionSource? _changed;

    /// <summary>Raised with the audit records of each entry, because the state keeps only the latest. Handlers must not block.</summary>
    public event Action<IReadOnlyList<AuditRecord>>? Audited;

    /// <summary>The state after the entries applied here so far.</summary>
    public ClusterState State
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = ClusterState.Initial;

    /// <summary>The clock by which the state's times were recorded. It is set before the state, so read it after the state.</summary>
    public ClusterClock Clock
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = new(AuditTrail.Empty, TimeProvider.System);

    /// <summary>The current coordinator, or null if none is known.</summary>
    public string? Coordinator
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <inheritdoc cref="ClusterStatus.RejectedRegistrations"/>
    public IReadOnlyList<RejectedRegistration> Rejections
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = [];

    /// <inheritdoc cref="ClusterStatus.KeySourceProblems"/>
    public IReadOnlyList<KeySourceProblem> KeySourceProblems
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = [];

    /// <inheritdoc cref="ClusterStatus.StuckServices"/>
    public IReadOnlyList<StuckService> StuckServices
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = [];

    /// <inheritdoc cref="VoterLinks.FindMissing"/>
    public Func<IReadOnlyDictionary<string, IReadOnlyList<string>>> FindMissingLinks
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = static () => ReadOnlyDictionary<string, IReadOnlyList<string>>.Empty;

    /// <summary>Why this member cannot lead; null while this member has a session or the cause is unknown.</summary>
    public Outage? Outage
    {
        get => Abandonment is { } text ? new Outage(text) : Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Why this voter has stopped serving permanently, if a recovery has replaced its history; otherwise null.</summary>
    public string? Abandonment
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <inheritdoc cref="Operations.IFailoverOperations.Failure"/>
    public string? Failure
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Completes at the next change. Get it before reading the state, so that no change is missed.</summary>
    public Task NextChange
    {
        get
        {
            if (Volatile.Read(ref _changed) is { } waiting)
            {
                return waiting.Task;
            }

            var created = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return (Interlocked.CompareExchange(ref _changed, created, null) ?? created).Task;
        }
    }

    /// <summary>Raises <see cref="Audited"/>.</summary>
    public void Audit(IReadOnlyList<AuditRecord> records) => Audited?.Invoke(records);

    /// <summary>Signals a change to the state, the coordinator or this member's lease.</summary>
    public void Signal() => Interlocked.Exchange(ref _changed, null)?.TrySetResult();
}
