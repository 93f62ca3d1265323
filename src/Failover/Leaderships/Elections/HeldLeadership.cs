using Failover.Driver;
using Failover.Leases;

namespace Failover.Leaderships;

/// <summary>
/// A leadership held by this process. It ends with its session's lease, or when <see cref="End"/> is called. Reads are thread-safe; the
/// election serializes changes.
/// </summary>
#pragma warning disable CA1001 // The application may keep the token indefinitely, and its source holds no timer.
internal sealed class HeldLeadership : Leadership
#pragma warning restore CA1001
{
    private readonly SessionLease _lease;
    private readonly LeaseWatchdog _watchdog;
    private readonly long _terminationGrace;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopRequested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Action<string>? _leaseHandler;
    private volatile bool _isResigning;
    private volatile bool _isStopRequested;
    private volatile bool _isEnded;
    private long _expiresAtWhenEnded;
    private int _failedServices;
    private CancellationTokenSource[] _serviceStops = [];

    private readonly CancellationTokenSource _stop = new();

    /// <summary>Creates a leadership that is held while <paramref name="lease"/> is valid.</summary>
    public HeldLeadership(string election, long term, SessionLease lease, LeaseWatchdog watchdog, ElectionKey? key = null)
    {
        Election = election;
        Key = key;
        Term = term;
        _lease = lease;
        _watchdog = watchdog;
        _terminationGrace = lease.TimeProvider.ToTimestampTicks(lease.SafetyMargin / 2);
        FlushTimeout = lease.SafetyMargin / 4;
    }

    /// <inheritdoc cref="SessionLease.Extended"/>
    public event Action? LeaseExtended
    {
        add => _lease.Extended += value;
        remove => _lease.Extended -= value;
    }

    /// <inheritdoc />
    public override string Election { get; }

    /// <inheritdoc />
    public override ElectionKey? Key { get; }

    /// <inheritdoc />
    public override long Term { get; }

    /// <inheritdoc />
    public override bool IsHeld => !_isEnded && _lease.IsValid;

    /// <inheritdoc />
    public override TimeSpan Remaining => _isEnded ? TimeSpan.Zero : _lease.Remaining;

    /// <inheritdoc />
    public override CancellationToken Token => _stop.Token;

    /// <summary>The application's handle on the election.</summary>
    public required ILeaderElection Owner { get; init; }

    /// <summary>Whether new work may start: the leadership is held and no stop has been requested.</summary>
    public bool MayBegin => !_isStopRequested && IsHeld;

    /// <summary>Whether a loop may start a round. After a resignation, the driver requests the stop only a moment later.</summary>
    public bool MayBeginRound => MayBegin && !_isResigning;

    /// <summary>Completes when the leadership has ended.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Completes when the leadership has ended or a stop has been requested.</summary>
    public Task StopRequested => _stopRequested.Task;

    /// <summary>The reason the leadership ended, or null until then.</summary>
    public string? EndReason { get; private set; }

    /// <summary>Whether the leadership ended without a request to release it.</summary>
    public bool IsLost { get; private set; }

    /// <summary>Whether a service of this term has failed, and has not been restarted.</summary>
    public bool HasFailedService => Volatile.Read(ref _failedServices) > 0;

    /// <summary>The deadline for the next report, or null without a <see cref="ElectionOptions.ProgressTimeout"/>.</summary>
    public ProgressDeadline? Progress { get; init; }

    public bool IsProgressOverdue => Progress is { IsOverdue: true };

    /// <summary>Completes when every leader service that ran in this leadership has ended.</summary>
    public Task ServicesEnded { get; set; } = Task.CompletedTask;

    /// <summary>
    /// The timestamp at which to terminate a process that must not outlive its leadership. It is halfway through the safety margin between
    /// local lease expiry and the coordinator's deadline, which gives services the first half to stop on their own.
    /// </summary>
    public long TerminateAt => (_isEnded ? _expiresAtWhenEnded : _lease.ExpiresAt) + _terminationGrace;

    /// <summary>Like <see cref="TerminateAt"/>, for a term that is never released, and therefore lasts as long as the session.</summary>
    public long TerminateWithSessionAt => _lease.ExpiresAt + _terminationGrace;

    /// <summary>
    /// How long a process that terminates at <see cref="TerminateAt"/> may spend logging the reason: half of the remaining safety margin.
    /// </summary>
    public TimeSpan FlushTimeout { get; }

    /// <inheritdoc />
    public override ILeaderElection GetLeaderElection() => Owner;

    /// <inheritdoc />
    public override void ReportProgress() => Progress?.Report();

    /// <summary>
    /// Registers a callback for when the lease ends before the leadership. Runs it immediately if the lease has already ended.
    /// </summary>
    public void FollowLease(Action<string> onLeaseEnded)
    {
        _leaseHandler = onLeaseEnded;
        _lease.OnEnded(onLeaseEnded);
    }

    /// <summary>Thread-safe, like <see cref="OnServiceRestarted"/>.</summary>
    public void OnServiceFailed() => Interlocked.Increment(ref _failedServices);

    public void OnServiceRestarted() => Interlocked.Decrement(ref _failedServices);

    /// <summary>
    /// Creates a token for one of several services. It is not linked to <see cref="Token"/>, because the callbacks of linked tokens run in
    /// sequence, and one that blocks would keep the other services working. Not thread-safe.
    /// </summary>
    public CancellationToken CreateServiceToken()
    {
        if (_isStopRequested)
        {
            return new CancellationToken(canceled: true);
        }

        var source = new CancellationTokenSource();
        _serviceStops = [.. _serviceStops, source];
        return source.Token;
    }

    /// <summary>Resigns this term without waiting. Thread-safe.</summary>
    public void Resign(IMemberDriver driver, VacancyCause cause, string? reason)
    {
        _isResigning = true;
        driver.Resign(Election, Term, cause, reason);
    }

    /// <summary>Cancels the tokens without ending the leadership. Not thread-safe.</summary>
    /// <returns>False if a stop was already requested.</returns>
    public bool RequestStop()
    {
        if (_isStopRequested)
        {
            return false;
        }

        // A final flush gets the whole timeout, however long ago the last report was.
        Progress?.Restart();
        _isStopRequested = true;
        _watchdog.Cancel(_stop);
        foreach (var source in _serviceStops)
        {
            _watchdog.Cancel(source);
        }

        _stopRequested.TrySetResult();
        return true;
    }

    /// <summary>Ends the leadership immediately. Not thread-safe.</summary>
    /// <returns>False if it had already ended.</returns>
    public bool End(string reason)
    {
        if (_isEnded)
        {
            return false;
        }

        EndReason = reason;
        _expiresAtWhenEnded = _lease.ExpiresAt;
        _isEnded = true;
        IsLost = RequestStop();
        if (_leaseHandler is { } handler)
        {
            _lease.Unsubscribe(handler);
        }

        _ended.TrySetResult();
        return true;
    }
}
