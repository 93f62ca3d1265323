using System.Runtime.CompilerServices;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// The application-facing side of an election. Turns the driver's calls into leaderships, service runs, events and streams.
/// </summary>
/// <remarks><see cref="_gate"/> serializes changes and is held only briefly. Application code never runs under it.</remarks>
internal sealed class LeaderElection(
    string name,
    IReadOnlyList<LeaderServiceRunner> runners,
    HostStart start,
    IMemberDriver driver,
    LeaseWatchdog watchdog,
    TimeSpan confirmTimeout,
    TimeProvider timeProvider,
    ILogger logger,
    ElectionKey? key = null) : ILeaderElection, IElectionObserver
{
    private readonly Lock _gate = new();
    private readonly ElectionWatchers _watchers =
        new(new ElectionSnapshot { Election = name, Key = key, Term = 0, Cause = VacancyCause.FirstElection });

    private readonly List<HandlerPump> _handlers = [];

    /// <summary>Completed and replaced when a leadership begins. It stays completed once the member has left.</summary>
    private TaskCompletionSource _began = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // The most recent leadership of this process, which may have ended.
    private HeldLeadership? _leadership;

    /// <summary>The highest term whose release was requested. No new leadership begins in that term or an earlier one.</summary>
    private long _releasedTerm;

    private bool _isStopping;
    private volatile bool _hasLeft;

    /// <inheritdoc />
    public string Name { get; } = name;

    /// <summary>The group and the key, or null if the election belongs to no group.</summary>
    public ElectionKey? Key { get; } = key;

    /// <summary>The application's handle, if the election belongs to a group. Set before the election is joined.</summary>
    public ILeaderElection? Candidacy { get; set; }

    public IReadOnlyList<LeaderServiceRunner> Runners { get; } = runners;

    /// <summary>Null without a <see cref="ElectionOptions.ProgressTimeout"/>.</summary>
    public ProgressMonitor? Progress { get; init; }

    /// <inheritdoc />
    public ElectionSnapshot Current => _watchers.Current;

    /// <inheritdoc />
    public bool IsLeader => Leadership is not null;

    /// <inheritdoc />
    public Leadership? Leadership => Held;

    private HeldLeadership? Held => Volatile.Read(ref _leadership) is { IsHeld: true } leadership ? leadership : null;

    /// <inheritdoc />
    public async Task<Leadership> WaitForLeadershipAsync(CancellationToken cancellationToken = default)
    {
        while (true)
        {
            // Read before the check, so that a leadership that begins in between is not missed.
            var began = Volatile.Read(ref _began).Task;
            cancellationToken.ThrowIfCancellationRequested();
            if (Held is { MayBegin: true } leadership)
            {
                return leadership;
            }

            if (_hasLeft)
            {
                throw new FailoverException($"This member has left election '{Name}', so it cannot become its leader.");
            }

            start.ThrowIfBlockingStartup($"the leadership of election '{Name}'", cancellationToken);
            await began.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <inheritdoc />
    public async IAsyncEnumerable<ElectionSnapshot> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var snapshot in _watchers.WatchAsync(cancellationToken).ConfigureAwait(false))
        {
            yield return snapshot;
            start.ThrowIfBlockingStartup($"changes of election '{Name}'", cancellationToken);
        }
    }

    /// <inheritdoc />
    public async Task ResignAsync(string? reason = null, CancellationToken cancellationToken = default)
    {
        if (reason is { Length: > CommandLimits.Reason })
        {
            throw new ArgumentException(
                $"The reason must be at most {CommandLimits.Reason} characters long, but has {reason.Length}.", nameof(reason));
        }

        if (PlanMark.IsImitatedBy(reason))
        {
            throw new ArgumentException($"The reason {PlanMark.ReasonRule}.", nameof(reason));
        }

        var leadership = Held ?? throw new LeadershipLostException(Name, Current.Term);
        leadership.Resign(driver, VacancyCause.Resigned, reason);

        // A leader service that waited for its own end would deadlock.
        await (LeaderServiceRunner.CurrentLeadership == leadership ? leadership.StopRequested : leadership.Ended).WaitAsync(
            cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc />
    public void ReportPosition(long position) => driver.ReportPosition(Name, position);

    /// <inheritdoc />
    public async Task<ElectionSnapshot> HandOverAsync(string? target = null, CancellationToken cancellationToken = default)
    {
        if (target is not null)
        {
            ArgumentException.ThrowIfNullOrWhiteSpace(target);
        }

        using var activity = FailoverActivity.Start("hand_over", Name, Current.Term);
        try
        {
            var handOver = driver.HandOverAsync(Name, target, cancellationToken);
            return Held is { } leadership && LeaderServiceRunner.CurrentLeadership == leadership
                ? await HandOverOwnAsync(leadership, handOver).ConfigureAwait(false)
                : await handOver.ConfigureAwait(false);
        }
        catch (FailoverException error)
        {
            activity?.Fail(error);
            throw;
        }
    }

    /// <inheritdoc />
    public async Task<Leadership> ConfirmAsync(CancellationToken cancellationToken = default)
    {
        var leadership = Held ?? throw new LeadershipLostException(Name, Current.Term);
        using var activity = FailoverActivity.Start("confirm", Name, leadership.Term);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        bool isConfirmed;
        try
        {
            isConfirmed = await driver.ConfirmAsync(Name, leadership.Term, ending.Token).IgnoreLateFailure()
                .WaitAsync(confirmTimeout, timeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException error)
        {
            activity?.Fail(error);
            throw new FailoverException(
                $"Election '{Name}': no quorum confirmed the leadership in term {leadership.Term} " +
                $"within {confirmTimeout.TotalSeconds:0.###} s.",
                error);
        }
        finally
        {
            await ending.CancelAsync().ConfigureAwait(false);
        }

        if (isConfirmed)
        {
            return leadership;
        }

        if (!leadership.IsHeld)
        {
            throw new LeadershipLostException(Name, leadership.Term);
        }

        throw new FailoverException($"Election '{Name}': the leadership in term {leadership.Term} could not be confirmed with a quorum.");
    }

    /// <inheritdoc />
    public void OnChanged(ElectionSnapshot snapshot)
    {
        snapshot = Key is null ? snapshot : snapshot with { Key = Key };
        lock (_gate)
        {
            // The log may name another leader before the driver reports the end of our leadership. IsLeader must not contradict the log.
            if (_leadership is { } leadership
                && (snapshot.Term > leadership.Term || (snapshot.Term == leadership.Term && !snapshot.IsSelf)))
            {
                End(leadership, "the replicated log no longer names this member as leader");
            }

            if (_watchers.Publish(snapshot))
            {
                Notify(LeadershipEvent.LeaderChanged(snapshot));
            }
        }
    }

    /// <inheritdoc />
    public void OnLeaseExpired(long incarnation)
    {
        if (Current.IsSelf && Current.Leader?.Incarnation == incarnation)
        {
            OnChanged(Current with { Leader = null, IsSelf = false, Cause = VacancyCause.LeaseExpired, Since = timeProvider.GetUtcNow() });
            _watchers.ExpectVacancy(true);
        }
    }

    /// <inheritdoc />
    public void OnLeadershipBegan(long term, SessionLease lease)
    {
        lock (_gate)
        {
            // Terms never repeat (rule 9), so ignore a term that has already expired, or was released before it began here.
            if (term <= _leadership?.Term || term <= _releasedTerm)
            {
                return;
            }

            if (_hasLeft)
            {
                ResignAfterLeaving(term);
                return;
            }

            End(_leadership, $"term {term} began");
            var leadership = new HeldLeadership(Name, term, lease, watchdog, Key)
            {
                Owner = Candidacy ?? this,
                Progress = Progress?.CreateDeadline(lease),
            };
            if (_isStopping)
            {
                leadership.RequestStop();
            }

            // Publish first, because a service starts on another thread and reads the election without the lock.
            Volatile.Write(ref _leadership, leadership);
            try
            {
                Progress?.MonitorAsync(leadership).Discard(logger);
                leadership.ServicesEnded = Task.WhenAll(Runners.Select(runner =>
                    runner.Run(leadership, Runners.Count == 1 ? leadership.Token : leadership.CreateServiceToken())));
                Notify(LeadershipEvent.Elected(leadership));
                var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                Interlocked.Exchange(ref _began, next).TrySetResult();
            }
            finally
            {
                // The thread pool throws if it cannot add a thread, but still runs the service, whose token must then be cancelled.
                leadership.FollowLease(reason => EndFromOutside(leadership, reason));
            }

            if (_isStopping)
            {
                ResignForShutdown(leadership);
            }
        }
    }

    /// <inheritdoc />
    public void OnReleaseRequested(long term, string reason)
    {
        lock (_gate)
        {
            if (term <= _releasedTerm)
            {
                return;
            }

            _releasedTerm = term;
            var leadership = _leadership?.Term == term ? _leadership : null;
            leadership?.RequestStop();
            Task.Run(() => ReleaseAsync(term, leadership, reason)).Discard(logger);
        }
    }

    /// <inheritdoc />
    public void OnLeadershipEnded(long term, string reason)
    {
        lock (_gate)
        {
            var leadership = _leadership?.Term == term ? _leadership : null;
            End(leadership, reason);
            ReportStoppedAsync(term, leadership).Discard(logger);
        }
    }

    /// <inheritdoc />
    public void OnHistoryEnded()
    {
        lock (_gate)
        {
            End(_leadership, "the cluster was recovered or bootstrapped again");
            Volatile.Write(ref _leadership, null);
            _releasedTerm = 0;
            _watchers.ExpectVacancy(false);
        }
    }

    /// <summary>Adds a handler, which receives all subsequent events.</summary>
    public void AddHandler(HandlerPump handler)
    {
        lock (_gate)
        {
            _handlers.Add(handler);
        }
    }

    /// <summary>Releases the current leadership and any later one, because the host is stopping.</summary>
    /// <returns>A task that completes when no leadership is held and no leader service is running.</returns>
    public Task ReleaseForShutdown()
    {
        lock (_gate)
        {
            _isStopping = true;
            var ended = Task.CompletedTask;
            if (Held is { } leadership)
            {
                ResignForShutdown(leadership);
                ended = leadership.Ended;
            }

            return Task.WhenAll([ended, .. Runners.Select(runner => runner.Idle)]);
        }
    }

    /// <summary>Ends any remaining leadership and completes the streams.</summary>
    public void Complete()
    {
        lock (_gate)
        {
            End(_leadership, ReleaseReasons.Shutdown);
            _watchers.Complete();
        }
    }

    /// <summary>Ends the streams and the waits for a leadership. No leadership begins afterwards.</summary>
    /// <returns>A task that completes when no leader service is running.</returns>
    public Task CompleteAfterLeaving()
    {
        lock (_gate)
        {
            _hasLeft = true;
            _began.TrySetResult();
            if (Held is { } leadership)
            {
                ResignAfterLeaving(leadership.Term);
            }

            Complete();
            return Task.WhenAll(Runners.Select(runner => runner.Idle));
        }
    }

    /// <summary>
    /// Handles a leader service that hands over its own leadership. The handover waits for the service to end, so the service must not wait
    /// for the handover.
    /// </summary>
    /// <returns>The state after the service ends: no leader, until the successor is promoted.</returns>
    private async Task<ElectionSnapshot> HandOverOwnAsync(HeldLeadership leadership, Task<ElectionSnapshot> handOver)
    {
        if (await Task.WhenAny(handOver, leadership.StopRequested).ConfigureAwait(false) == handOver)
        {
            return await handOver.ConfigureAwait(false);
        }

        // Observe any exception, because no caller awaits the result.
        _ = handOver.ContinueWith(
            static ended => ended.Exception, CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
        return leadership.IsHeld
            ? Current with { Leader = null, IsSelf = false, Cause = VacancyCause.HandedOver }
            : throw new LeadershipLostException(Name, leadership.Term);
    }

    private async Task ReleaseAsync(long term, HeldLeadership? leadership, string reason)
    {
        logger.ReleaseRequested(Name, term, LogText.Of(reason));
        if (leadership is not null)
        {
            await leadership.ServicesEnded.ConfigureAwait(false);
            Failpoints.Reach(Failpoint.ServicesEnded);

            // End the leadership first, because the coordinator promotes a successor as soon as it receives the release.
            EndFromOutside(leadership, reason);
        }

        logger.Released(Name, term);
        Failpoints.Reach(Failpoint.Releasing);
        ReportReleased(term, leadership);
    }

    /// <summary>
    /// Reports when the services have ended. A member may have to stay silent until no work from its last session is running.
    /// </summary>
    private async Task ReportStoppedAsync(long term, HeldLeadership? leadership)
    {
        await (leadership?.ServicesEnded ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        ReportReleased(term, leadership);
    }

    /// <summary>A service of the previous history may end late, while this process holds the same term in the current one.</summary>
    private void ReportReleased(long term, HeldLeadership? leadership)
    {
        if (Held is not { } held || held.Term != term || held == leadership)
        {
            driver.ReportReleased(Name, term);
        }
    }

    private void EndFromOutside(HeldLeadership leadership, string reason)
    {
        lock (_gate)
        {
            End(leadership, reason);
        }
    }

    private void End(HeldLeadership? leadership, string reason)
    {
        if (leadership?.End(reason) == true)
        {
            Notify(LeadershipEvent.Revoked(leadership));
        }
    }

    private void ResignForShutdown(HeldLeadership leadership) =>
        leadership.Resign(driver, VacancyCause.HandedOver, ReleaseReasons.Shutdown);

    private void ResignAfterLeaving(long term) => driver.Resign(Name, term, VacancyCause.HandedOver, ReleaseReasons.Leave);

    private void Notify(LeadershipEvent leadershipEvent)
    {
        foreach (var handler in _handlers)
        {
            handler.Post(leadershipEvent);
        }
    }
}
