using Failover.Audit;
using Failover.Elections;

namespace Failover.Hosting;

/// <summary>
/// The newest state of the cluster that this member has, for readers outside the driver's loop. Safe to use from any thread; readers
/// delay nobody.
/// </summary>
internal sealed class ClusterFeed
{
    private TaskCompletionSource? _changed;

    /// <summary>An entry has added these audit records, of which the state keeps only the latest. Handlers must not block.</summary>
    public event Action<IReadOnlyList<AuditRecord>>? Audited;

    /// <summary>The state after the entries applied here so far.</summary>
    public ClusterState State
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = ClusterState.Initial;

    /// <summary>The member that is known to coordinate, or null.</summary>
    public string? Coordinator
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Why nothing can be decided, for people; null while this member has a session, or does not know.</summary>
    public string? Outage
    {
        get => Abandonment ?? Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Why this voter has stopped serving for good, if a recovery has replaced its history; otherwise null.</summary>
    public string? Abandonment
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Completes at the next change. Take it before looking at what may change, so that nothing is missed.</summary>
    public Task NextChange
    {
        get
        {
            if (Volatile.Read(ref _changed) is { } waiting)
            {
                return waiting.Task;
            }

            var mine = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return (Interlocked.CompareExchange(ref _changed, mine, null) ?? mine).Task;
        }
    }

    /// <summary>Raises <see cref="Audited"/>.</summary>
    public void Audit(IReadOnlyList<AuditRecord> records) => Audited?.Invoke(records);

    /// <summary>The state changed, or the coordinator, or this member's lease.</summary>
    public void Signal() => Interlocked.Exchange(ref _changed, null)?.TrySetResult();
}
