using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Raft;
using Failover.Sessions;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Connects the pure core to the log and the cluster port. One thread takes inputs from the inbox, passes them to the member session and
/// the coordinator, and executes their outputs.
/// </summary>
/// <remarks>
/// The driver's duties:
/// <list type="number">
/// <item>Everything the core sees comes through the inbox, one input at a time, with the time at which it is taken.</item>
/// <item>An applied entry reaches the core before the notification that its proposal was applied, and before the notification that this
/// member is the coordinator in a later Raft term.</item>
/// <item>Outputs are executed in order, and none of them blocks.</item>
/// <item>Applications are notified of the end of a leadership before any later event, and of a new leader before the local leadership
/// begins.</item>
/// <item>The core learns when the oldest unprocessed input arrived, so that it does not mistake a backlog for a silent peer.</item>
/// <item>The thread is dedicated, so that thread pool starvation delays no decision. The lease has a separate watchdog.</item>
/// </list>
/// </remarks>
internal sealed class MemberDriver : IReplicatedLogObserver
{
    private readonly DriverContext _context;
    private readonly IClusterPort _port;
    private readonly FailoverMetrics _metrics;
    private readonly PromotionPolicyInvoker _policies;
    private readonly ILogger _logger;
    private readonly EntrySizer _entrySizer;
    private readonly ElectionNotifier _notifier;
    private readonly ClusterEventReporter _reporter;
    private readonly CoordinatorLink _link;
    private readonly SessionRole _sessionRole;
    private readonly ThreadPoolMonitor _threadPool;
    private volatile CoordinatorRole? _coordinatorRole;
    private volatile DriverLoop? _loop;
    private Thread? _thread;
    private DateTimeOffset? _coordinatorLostAt;
    private volatile string? _lastCoordinator;

    /// <summary>From now on, the application's calls are queued for the thread that <see cref="Start"/> starts.</summary>
    public MemberDriver(
        DriverContext context,
        ClusterStateMachine machine,
        IClusterPort port,
        LeaseWatchdog watchdog,
        CurrentLease lease,
        FailoverMetrics metrics,
        PromotionPolicyInvoker policies,
        ILogger logger,
        ILogger leaderLogger)
    {
        context.Calls.Open(port);
        (_context, _port, _metrics, _policies, _logger) = (context, port, metrics, policies, logger);
        var member = context.Settings.Session;
        _entrySizer = new EntrySizer(member.Timing.Lease);
        _notifier = new ElectionNotifier(member, context.Session, context.Feed);
        _reporter = new ClusterEventReporter(context, election => _notifier.Find(election) is not null, metrics, logger, leaderLogger);
        _link = new CoordinatorLink(context, port, logger);
        var time = context.TimeProvider;
        _threadPool = new ThreadPoolMonitor(member.Timing.Lease, context.Settings.MaxThreadPoolDelay, time, metrics, logger);
        var keeper = new SessionLeaseKeeper(member.Timing, time, watchdog, _threadPool, lease, metrics, logger, OnLeaseExpired);
        LeaseDiagnosis = keeper.Diagnosis;
        _sessionRole = new SessionRole(context, _link, keeper, _threadPool, _notifier, policies, logger);
        watchdog.Failed = OnFailed;
        machine.Applied += OnApplied;
        machine.SnapshotTaken += bytes => context.Inbox.Post(_ => metrics.SnapshotSized(bytes));
    }

    /// <summary>Called once after a fatal error. The process must then stop acting and exit.</summary>
    public Action<Exception>? Failed { get; set; }

    /// <inheritdoc />
    public TimeSpan? BusySince => _loop?.BusySince;

    /// <inheritdoc />
    public bool NeedsSuccessor => _coordinatorRole is { NeedsSuccessor: true };

    /// <inheritdoc />
    public bool MayHaveSlowerCoordinator
    {
        get
        {
            var own = _context.Settings.Session;
            var coordinator = _lastCoordinator;
            if (!own.Timing.IsDerived || coordinator == _context.Self)
            {
                return false;
            }

            var lease = coordinator is null ? null : _context.Feed.State.SessionOf(coordinator)?.Lease;
            return lease is null || lease.LeaseMs > own.LeaseRules.LeaseMs;
        }
    }

    public LeaseDiagnosis LeaseDiagnosis { get; }

    /// <summary>Adds an application's observer of an election. Call before <see cref="Start"/>.</summary>
    public void Observe(string election, IElectionObserver observer) => _notifier.Add(election, observer);

    /// <summary>Starts the thread. The log is passed only now, because it is created with this driver as its observer.</summary>
    public void Start(
        IReplicatedLog log, Func<CoordinatorOutput.ProbeAddresses, Task<IReadOnlyDictionary<string, AddressFinding>>> probeAddresses)
    {
        _context.Log = log;
        var role = new CoordinatorRole(_context, log, _port, _threadPool, _policies, probeAddresses, _logger);
        _coordinatorRole = role;
        _link.CoordinatorLost += log.ReplaceCoordinator;
        _loop = new DriverLoop(_context, _notifier, _sessionRole, role, _entrySizer);
        _thread = new Thread(() => _loop.Run(Fail)) { Name = $"Failover {_context.Self}", IsBackground = true };
        _thread.Start();
        role.AcceptAsync().Discard(_logger);
        WatchListenerAsync().Discard(_logger);
    }

    /// <summary>Passes on the application's joins and leaves from now on. Call it once the start can no longer fail.</summary>
    public void AcceptCandidacies() => _context.Candidacies.Open(_notifier);

    /// <summary>Starts to release every leadership and to end the session.</summary>
    public void Stop()
    {
        if (!_context.IsStopping)
        {
            // Otherwise earlier changes would appear to be part of the shutdown.
            _context.Changes.Flush();
        }

        _context.IsStopping = true;
        _context.Calls.BeginShutdown();
    }

    /// <summary>Ends the session with the coordinator once everything is released. Waits at most one lease.</summary>
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        Stop();
        try
        {
            await _sessionRole.Stopped.WaitAsync(_context.Settings.Session.Timing.Lease, TimeProvider.System, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            _logger.GoodbyeTimedOut(TimeProvider.System.GetElapsedTime(started).TotalMilliseconds);
        }
    }

    /// <summary>Ends the session, and with it every leadership of this process, without waiting for the lease to expire.</summary>
    public void EndSession(string reason) => _context.Inbox.Post(now => _context.Session.Abandon(reason, now));

    /// <inheritdoc cref="Inbox.SettleAsync" />
    public Task SettleAsync() => _context.Inbox.SettleAsync();

    /// <summary>Ends the loop, and with it every leadership of this process.</summary>
    public async Task CloseAsync()
    {
        _context.IsStopping = true;
        _context.Inbox.Post(now => _context.Session.Close("the driver closed", now));
        _context.Inbox.Close();
        await Task.Run(() => _thread?.Join()).ConfigureAwait(false);
        _context.Changes.Flush();
    }

    /// <inheritdoc />
    public TimeSpan? ProbeThreadPool() => _threadPool.Probe().QueuedAt;

    /// <inheritdoc />
    public void OnBecameCoordinator(long raftTerm) => _context.Inbox.Post(now =>
    {
        _logger.BecameCoordinator(_context.CoordinatorLogLevel, raftTerm);
        _context.Coordinator.Predecessor = _context.Session.LastReceived;
        var majorityFor = _context.Log?.MajorityConnectedFor;
        _context.Coordinator.StartCoordinating(
            raftTerm, _context.Feed.State, now, _context.Session.LostSince, majorityFor, _context.TimeProvider.GetUtcNow());
    });

    /// <inheritdoc />
    public void OnCeasedCoordinator(long raftTerm) => _context.Inbox.Post(_ =>
    {
        if (_context.Coordinator.IsLeading)
        {
            _logger.CeasedCoordinator(_context.CoordinatorLogLevel, raftTerm);
            _context.Coordinator.StopCoordinating("this member no longer coordinates");
        }
    });

    /// <inheritdoc />
    public void OnCoordinatorChanged(string? member) => _context.Inbox.Post(now =>
    {
        _context.Feed.Coordinator = member;
        _lastCoordinator = member ?? _lastCoordinator;
        _context.Feed.Signal();
        _metrics.CoordinatorChanged();
        TraceCoordinator(member);
        _context.Session.SetCoordinator(member, now);
    });

    /// <inheritdoc />
    public void OnRaftTermRefused(string member) => _metrics.RaftTermRefused(member);

    /// <inheritdoc />
    public void OnFailed(Exception error)
    {
        // Two inputs, so that every leadership has ended before the application is notified.
        _context.Inbox.Post(now => _context.Session.Close("the member failed", now));
        _context.Inbox.Post(_ => Fail(error));
    }

    private void Fail(Exception error)
    {
        _context.Feed.Failure ??= error.Message;
        _logger.MemberFailed(error);
        var failed = Failed;
        Failed = null;
        failed?.Invoke(error);
    }

    /// <summary>Called by the log, so it must only enqueue.</summary>
    private void OnApplied(ClusterState state, IReadOnlyList<ClusterEvent>? events) => _context.Inbox.Post(now =>
    {
        var before = _context.Feed.State;
        if (state.Audit.Head != before.Audit.Head)
        {
            _context.Feed.Clock = new ClusterClock(state.Audit, _context.TimeProvider);
        }

        // Publish the state first, because an application may read it as soon as it is notified.
        _context.Feed.State = state;
        _reporter.Report(state, events ?? [], _notifier.IsNewEntry(now), _context.Coordinator.IsLeading);
        _context.Session.Applied(state, events, now);
        _sessionRole.NotifyApplication(before, events);
        _entrySizer.Applied(events?.Count(change => change is ClusterEvent.Promoted) ?? 0, _context.Now - now, now);
        _context.Coordinator.CommandsPerEntry = _entrySizer.LimitAt(now);
        _context.Coordinator.Applied(state, events ?? [], now);

        _context.Feed.Signal();
        _context.Calls.OnApplied(events ?? []);
        _context.Candidacies.Waiters.OnApplied(before, state);
        _reporter.Complete(state);
    });

    /// <summary>Called by the watchdog at a lease's deadline. The session is still open only if the loop was late.</summary>
    private void OnLeaseExpired(SessionId session) => _context.Inbox.Post(now =>
    {
        if (_context.Session.Id == session)
        {
            _context.Session.Abandon(SessionEndText.LeaseExpired, now);
        }

        _notifier.OnLeaseExpired(session.Incarnation);
    });

    /// <summary>Rule 6: without a listener this member would look crashed, so it must not act.</summary>
    private async Task WatchListenerAsync() => OnFailed(await _port.ListenerFailed.ConfigureAwait(false));

    /// <summary>Records the time from the loss of one coordinator to the next, as this member saw it.</summary>
    private void TraceCoordinator(string? member)
    {
        var now = _context.TimeProvider.GetUtcNow();
        if (member is not null)
        {
            FailoverActivity.Record("coordinator_change", _coordinatorLostAt ?? now, now, ("failover.coordinator", member));
        }

        _coordinatorLostAt = member is null ? _coordinatorLostAt ?? now : null;
    }
}
