using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Following;
using Failover.Leases;
using Failover.Membership;
using Failover.Raft;
using Failover.Serialization;
using Failover.Sessions;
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
    private readonly DriverSettings _settings;
    private readonly IClusterPort _port;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly FailoverMetrics _metrics;
    private readonly ClusterFeed _feed;
    private readonly PromotionPolicyInvoker _policies;
    private readonly Inbox _inbox;
    private readonly ChannelTable _channels;
    private readonly MemberSession _session;
    private readonly Coordinator _coordinator;
    private readonly EntrySizer _entrySizer;
    private readonly SessionLeaseKeeper _lease;
    private readonly ElectionNotifier _notifier;
    private readonly ClusterEventReporter _reporter;
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Thread _thread;

    // These depend on the log, which depends on the driver, so they are set in Start.
    private CoordinatorLink _link = null!;
    private CoordinatorRole _role = null!;
    private IReplicatedLog _log = null!;

    private DateTimeOffset? _coordinatorLostAt;
    private volatile string? _lastCoordinator;
    private long _busySince;
    private volatile bool _isStopping;

    public MemberDriver(
        DriverSettings settings,
        IClusterPort port,
        TimeProvider timeProvider,
        LeaseWatchdog watchdog,
        CurrentLease lease,
        FailoverMetrics metrics,
        ClusterFeed feed,
        PromotionPolicyInvoker policies,
        ILogger logger)
    {
        _settings = settings;
        _port = port;
        _timeProvider = timeProvider;
        _feed = feed;
        _policies = policies;
        _metrics = metrics;
        _logger = logger;
        _inbox = new Inbox(timeProvider);
        _channels = new ChannelTable(_inbox);
        _session = new MemberSession(settings.Session);
        _entrySizer = new EntrySizer(settings.Session.Timing.Lease);
        _coordinator = new Coordinator(settings.Coordinator) { CommandsPerEntry = _entrySizer.Limit };
        Calls = new ApplicationCalls(settings, port, _inbox, _session, feed);
        _lease = new SessionLeaseKeeper(settings.Session.Timing, timeProvider, watchdog, lease, metrics, logger, session =>
            _inbox.Post(now => AbandonLapsed(session, now)));
        _notifier = new ElectionNotifier(settings.Session, _session, feed);
        _reporter = new ClusterEventReporter(settings.Session, settings.Coordinator.Members, metrics, logger);
        StateMachine = new ClusterStateMachine(OnApplied, bytes => _inbox.Post(_ => metrics.SnapshotSized(bytes)))
        {
            Recent = settings.Session.CanVote ? new RecentEntries() : null,
            Audited = feed.Audit,
        };
        _thread = new Thread(Run) { Name = $"Failover {settings.Session.Member}", IsBackground = true };
    }

    /// <summary>What the log is applied to.</summary>
    public ClusterStateMachine StateMachine { get; }

    /// <summary>The application's interface to this driver.</summary>
    public ApplicationCalls Calls { get; }

    /// <summary>Completes when everything is released and the coordinator knows that this session is over.</summary>
    public Task Stopped => _stopped.Task;

    /// <summary>Called once after a fatal error. The process must then stop acting and exit.</summary>
    public Action<Exception>? Failed { get; set; }

    /// <inheritdoc />
    public TimeSpan? BusySince => Volatile.Read(ref _busySince) is not 0 and var since ? new TimeSpan(since) : null;

    /// <inheritdoc />
    public bool MayHaveSlowerCoordinator => _settings.Session.Timing.IsDerived
        && _lastCoordinator is var coordinator && coordinator != _settings.Session.Member
        && !(coordinator is not null && _feed.State.SessionOf(coordinator)?.Lease?.LeaseMs <= _settings.Session.LeaseRules.LeaseMs);

    private TimeSpan Now => _timeProvider.GetElapsedTime(0);

    /// <summary>Adds an application's observer of an election. Call before <see cref="Start"/>.</summary>
    public void Observe(string election, IElectionObserver observer) => _notifier.Add(election, observer);

    public void Start(IReplicatedLog log)
    {
        _log = log;
        _link = new CoordinatorLink(_settings, _session, log, _port, _inbox, _channels, _feed, () => _isStopping, _timeProvider, _logger);
        _role = new CoordinatorRole(
            _settings, _coordinator, log, _port, _policies, _inbox, _channels, _feed, () => _isStopping, _timeProvider, _logger);
        _thread.Start();
        _ = _role.AcceptAsync();
        _ = WatchListenerAsync();
    }

    /// <summary>Releases every leadership and ends the session; see <see cref="Stopped"/>.</summary>
    public void Stop()
    {
        _isStopping = true;
        _inbox.Post(_session.Stop);
    }

    /// <summary>Ends the session with the coordinator once everything is released. Waits at most one lease.</summary>
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        Stop();
        try
        {
            await Stopped.WaitAsync(_settings.Session.Timing.Lease, TimeProvider.System, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            _logger.GoodbyeTimedOut(TimeProvider.System.GetElapsedTime(started).TotalMilliseconds);
        }
    }

    /// <summary>Ends the session, and with it every leadership of this process, without waiting for the lease to expire.</summary>
    public void EndSession(string reason) => _inbox.Post(now => _session.Abandon(reason, now));

    /// <inheritdoc cref="Inbox.SettleAsync" />
    public Task SettleAsync() => _inbox.SettleAsync();

    /// <summary>Ends the loop, and with it every leadership of this process.</summary>
    public async Task CloseAsync()
    {
        _isStopping = true;
        _inbox.Post(now => _session.Close("the driver closed", now));
        _inbox.Close();
        await Task.Run(_thread.Join).ConfigureAwait(false);
    }

    /// <inheritdoc />
    public void OnBecameCoordinator(long raftTerm) => _inbox.Post(now =>
    {
        _logger.BecameCoordinator(raftTerm);
        _coordinator.StartCoordinating(raftTerm, _feed.State, now, _session.LostSince);
    });

    /// <inheritdoc />
    public void OnCeasedCoordinator(long raftTerm) => _inbox.Post(_ =>
    {
        if (_coordinator.IsLeading)
        {
            _logger.CeasedCoordinator(raftTerm);
            _coordinator.StopCoordinating("this member no longer coordinates");
        }
    });

    /// <inheritdoc />
    public void OnCoordinatorChanged(string? member) => _inbox.Post(now =>
    {
        _feed.Coordinator = member;
        _lastCoordinator = member ?? _lastCoordinator;
        _feed.Signal();
        _metrics.CoordinatorChanged();
        TraceCoordinator(member);
        _session.SetCoordinator(member, now);
    });

    /// <inheritdoc />
    public void OnRaftTermRefused(string member) => _metrics.RaftTermRefused(member);

    /// <inheritdoc />
    public void OnFailed(Exception error) => _inbox.Post(now =>
    {
        _logger.MemberFailed(error);
        _session.Abandon("the member failed", now);
        var failed = Failed;
        Failed = null;
        failed?.Invoke(error);
    });

    private void Run()
    {
        // Prepare while the log is opening. On a busy machine, doing it later would make a new coordinator appear to hang.
        CoreCodec.Prepare();
        List<Input> inputs = [];
        while (_inbox.Take(inputs, UntilWake()))
        {
            // Set once for the whole batch: many short inputs delay the last one as much as a single long one.
            Volatile.Write(ref _busySince, (inputs is [var oldest, ..] ? oldest.ArrivedAt : Now).Ticks);
            foreach (var input in inputs)
            {
                Handle(input);
            }

            inputs.Clear();
            Tick();
            Volatile.Write(ref _busySince, 0);
        }

        _role.Stop();
        _channels.CloseAll();
        Calls.Close();
        _feed.Coordinator = null;
        _feed.Signal();
        _stopped.TrySetResult();
    }

    private void Handle(Input input)
    {
        _session.UnreadSince = _coordinator.UnreadSince = input.ArrivedAt;
        if (Now >= _session.WakeAt)
        {
            // A renewal that is due does not wait for the end of the batch.
            _session.Tick(Now);
            DoOutputs();
        }

        input.Handle(Now);
        DoOutputs();
    }

    private void Tick()
    {
        var now = Now;
        _session.UnreadSince = _coordinator.UnreadSince = _inbox.WaitingSince;
        _notifier.Tick(now);
        _session.Tick(now);
        DoOutputs();
        if (now >= _coordinator.WakeAt)
        {
            _coordinator.Tick(now);
            DoOutputs();
        }
    }

    private TimeSpan? UntilWake()
    {
        TimeSpan? earliest = null;
        foreach (var wakeAt in (ReadOnlySpan<TimeSpan?>)[_session.WakeAt, _coordinator.WakeAt, _notifier.PresentDueAt])
        {
            earliest = earliest is null || wakeAt < earliest ? wakeAt ?? earliest : earliest;
        }

        return earliest - Now;
    }

    /// <summary>Called by the log, so it must only enqueue.</summary>
    private void OnApplied(ClusterState state, IReadOnlyList<ClusterEvent>? events) => _inbox.Post(now =>
    {
        var before = _feed.State;

        // Publish the state first, because an application may read it as soon as it is notified.
        _feed.State = state;
        _reporter.Report(state, events ?? [], _notifier.IsNews(now), _coordinator.IsLeading);
        _session.Applied(state, events, now);
        TellApplications(before, events);
        _entrySizer.Applied(events?.Count(change => change is ClusterEvent.Promoted) ?? 0, Now - now);
        _coordinator.CommandsPerEntry = _entrySizer.Limit;
        _coordinator.Applied(state, events ?? [], now);

        _feed.Signal();
        Calls.OnApplied(events ?? []);
    });

    /// <summary>Duty 4: reports ended leaderships, then state changes, then new leaderships.</summary>
    private void TellApplications(ClusterState before, IReadOnlyList<ClusterEvent>? events)
    {
        var beginnings = _session.TakeOutputs().ToLookup(output => output is SessionOutput.LeadershipBegan);
        foreach (var output in beginnings[false])
        {
            Do(output);
        }

        _notifier.TellChanges(before, events);
        foreach (var output in beginnings[true])
        {
            Do(output);
        }
    }

    /// <summary>Rule 6: without a listener this member would look crashed, so it must not act.</summary>
    private async Task WatchListenerAsync() => OnFailed(await _port.ListenerFailed.ConfigureAwait(false));

    private void DoOutputs()
    {
        while (true)
        {
            var session = _session.TakeOutputs();
            var coordinator = _coordinator.TakeOutputs();
            if (session.Count + coordinator.Count == 0)
            {
                Calls.NoteSent();
                return;
            }

            foreach (var output in session)
            {
                Do(output);
            }

            foreach (var output in coordinator)
            {
                _role.Do(output);
            }
        }
    }

    private void Do(SessionOutput output)
    {
        switch (output)
        {
            case SessionOutput.Connect dial:
                _ = _link.DialAsync(dial.Member);
                break;
            case SessionOutput.Send send:
                if (send.Message is SessionMessage.Renew)
                {
                    _lease.OnRenewalSent();
                }

                _channels.Send(send.Channel, send.Message);
                break;
            case SessionOutput.CloseChannel close:
                _channels.Close(close.Channel);
                break;
            case SessionOutput.ExtendLease extend when _lease.Extend(extend.Session, extend.Until):
                _feed.Signal();
                _logger.ConnectedToCoordinator(_feed.Coordinator ?? "?");
                break;
            case SessionOutput.EndLease end:
                EndLease(end);
                break;
            case SessionOutput.LeadershipBegan began when _lease.Current is { } lease:
                Failpoints.Reach(Failpoint.LeadershipBeginning);
                _notifier.Find(began.Election)?.OnLeadershipBegan(began.Term, lease);
                break;
            case SessionOutput.RequestRelease ask:
                Failpoints.Reach(Failpoint.ReleaseAsked);
                _notifier.Find(ask.Election)?.OnReleaseRequested(ask.Term, ask.Reason);
                break;
            case SessionOutput.LeadershipEnded ended:
                _notifier.Find(ended.Election)?.OnLeadershipEnded(ended.Term, ended.Reason);
                break;
            case SessionOutput.LeaseConfirmed confirmed:
                Calls.OnLeaseConfirmed(confirmed.Request);
                break;
            case SessionOutput.CommandCompleted answered:
                Calls.OnAnswered(answered.Result);
                break;
            case SessionOutput.Explained explained:
                Calls.OnExplained(explained.Key, explained.Explanation);
                break;
            case SessionOutput.Probe look:
                _ = _link.LookAsync(look.Member, look.EndPoint);
                break;
            case SessionOutput.EvaluatePolicy consult:
                _ = ConsultAsync(consult);
                break;
            case SessionOutput.CoordinatorSteppedDown ceased:
                _link.OnCoordinatorCeased(ceased.Member, ceased.RaftTerm);
                break;
            case SessionOutput.Rejected refused:
                _logger.SessionRefused(refused.Reason);
                break;
            case SessionOutput.RegistrationRejected rejected:
                _logger.EnrolmentRejected(rejected.Name, rejected.Reason);
                break;
            case SessionOutput.Stopped:
                _stopped.TrySetResult();
                break;
        }
    }

    /// <summary>Evaluates the application's policy on behalf of a coordinator that does not run the application.</summary>
    private async Task ConsultAsync(SessionOutput.EvaluatePolicy consult)
    {
        var verdict = await _policies.AskAsync(consult.Request.Policy, consult.Request.Context).ConfigureAwait(false);
        _inbox.Post(_ => _session.PolicyEvaluated(consult.Channel, consult.Request.Id, verdict));
    }

    /// <summary>Called when the watchdog saw the lease expire because the loop was late.</summary>
    private void AbandonLapsed(SessionId session, TimeSpan now)
    {
        if (_session.Id == session)
        {
            _session.Abandon("the lease expired", now);
        }
    }

    private void EndLease(SessionOutput.EndLease end)
    {
        Calls.OnLeaseEnded();
        if (_lease.End(end.Session, end.Reason))
        {
            var (severity, name) = (Severity.Of(_isStopping), end.Session.ToString());
            _logger.SessionEnded(severity, name, end.Reason);
            _feed.Signal();
        }
    }

    /// <summary>Records the time from the loss of one coordinator to the next, as this member saw it.</summary>
    private void TraceCoordinator(string? member)
    {
        var now = _timeProvider.GetUtcNow();
        if (member is not null)
        {
            FailoverActivity.Record("coordinator_change", _coordinatorLostAt ?? now, now, ("failover.coordinator", member));
        }

        _coordinatorLostAt = member is null ? _coordinatorLostAt ?? now : null;
    }
}
