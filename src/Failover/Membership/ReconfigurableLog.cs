using System.Net;
using System.Threading.Channels;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Raft;
using Failover.Shared;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>
/// The replicated log of a member with a data directory, across membership changes (docs/design/membership.md). A Raft group never changes
/// its members: each voter set has its own group and log, which starts from the final state of the previous one. A member outside the voter
/// set follows a voter.
/// </summary>
internal sealed class ReconfigurableLog : IReplicatedLog
{
    private readonly ClusterSettings _settings;
    private readonly CurrentVoters _voters;
    private readonly VoterStore _store;
    private readonly RecoveryStore _recoveries;
    private readonly HistoryGuard _history;
    private readonly ClusterStateMachine _machine;
    private readonly IReplicatedLogObserver _observer;
    private readonly ILogger _logger;
    private readonly TimeProvider _timeProvider;
    private readonly Channel<Func<Task>> _changes = Channel.CreateUnbounded<Func<Task>>();
    private readonly CancellationTokenSource _stopping = new();
    private Task _processing = Task.CompletedTask;
    private volatile ActiveGroup? _active;
    private volatile bool _isSwitching;
    private int _isCatchingUp;

    public ReconfigurableLog(
        ClusterSettings settings,
        CurrentVoters voters,
        ClusterStateMachine machine,
        HistoryGuard history,
        IReplicatedLogObserver observer,
        TimeProvider timeProvider,
        ILogger logger)
    {
        _settings = settings;
        _voters = voters;
        _store = new VoterStore(settings.DataDirectory, settings.ClusterId, settings.Self);
        _machine = machine;
        _observer = observer;
        _timeProvider = timeProvider;
        _logger = logger;
        _recoveries = new RecoveryStore(settings.DataDirectory);
        _history = history;
        history.IsLoading = true;
        history.Abandoned += _ => _changes.Writer.TryWrite(AbandonAsync);
        history.Switched += OnHistorySwitched;
    }

    /// <summary>Creates the log of a voter.</summary>
    public required Func<ConsensusSettings, IReplicatedStateMachine, RaftLog> CreateVoterLog { get; init; }

    /// <summary>Creates the log of a non-voting member, starting from the given state.</summary>
    public required Func<IReplicatedStateMachine, ClusterState, NonVoterLog> CreateNonVoterLog { get; init; }

    /// <summary>Fetches a later voter set from another member.</summary>
    public required CatchUp CatchUp { get; init; }

    /// <summary>Makes this member the only voter, if an operator has requested it.</summary>
    public required Recovery Recovery { get; init; }

    /// <summary>Ends this member's session at once, for the given reason.</summary>
    public Action<string>? EndSession { get; init; }

    /// <summary>Called after the log of a voter set has closed, and before the next voter set is published.</summary>
    public Action? VoterSetEnded { get; init; }

    /// <summary>Called when this voter has stopped serving because a recovery has replaced its history.</summary>
    public Action<Abandonment>? Abandoned { get; init; }

    /// <summary>The followed log while this member is not a voter; otherwise null.</summary>
    public NonVoterLog? Followed => _active?.Log as NonVoterLog;

    /// <inheritdoc />
    public long RaftTerm => _active?.Log.RaftTerm ?? 0;

    /// <inheritdoc />
    public bool AreElectionsSlow => _active is { Log.AreElectionsSlow: true };

    /// <inheritdoc />
    public bool HasUnappliedEntry => _active is { Log.HasUnappliedEntry: true };

    /// <inheritdoc />
    public TimeSpan? MajorityConnectedFor => _active?.Log.MajorityConnectedFor;

    /// <inheritdoc />
    public bool HasChannelTo(string voter) => _active?.Log.HasChannelTo(voter) == true;

    /// <inheritdoc cref="InboundChannels.IsLinkedTo" />
    public bool IsLinkedTo(string voter) => _active?.Log is RaftLog log && log.IsLinkedTo(voter);

    /// <summary>Loads this member's voter set. Call it before the port opens and the log starts.</summary>
    /// <exception cref="DataDirectoryException">The data directory is in use, or damaged.</exception>
    public void Open()
    {
        _store.CheckOwner(isJoining: _settings.StartsAsNonVoter);
        if (_recoveries.FindRequest() is null && _recoveries.FindAbandonment() is { } abandonment)
        {
            _history.Restore(abandonment);
        }

        var voters = _store.Open();
        var initial = _settings.InitialVoters;
        if (voters is not null && initial.HasVote && !voters.Names.Order(StringComparer.Ordinal).SequenceEqual(initial.Members.Keys))
        {
            _logger.VotersAreOthers(initial.Names, string.Join(", ", voters.Names));
        }
        else if (voters is null && !initial.HasVote)
        {
            _store.Lock();
        }

        Activate(ActiveConfiguration.AtStart(_settings.Self, voters, _settings.StartsAsNonVoter), voters);
    }

    /// <inheritdoc />
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_recoveries.FindRequest() is { } request)
        {
            await RecoverAsync(request, cancellationToken).ConfigureAwait(false);
        }
        else if (_store.FindRemoval(_voters.Value.Generation) is var (position, state))
        {
            ResumeAfterRemoval(position, state);
        }

        if (_voters.Value.HasVote && _history.Abandonment is not null)
        {
            await AbandonAsync().ConfigureAwait(false);
        }
        else
        {
            await _active!.Log.StartAsync(cancellationToken).ConfigureAwait(false);
        }

        _history.IsLoading = false;
        _processing = Task.Run(ProcessChangesAsync, CancellationToken.None);
    }

    /// <inheritdoc />
    public Task<long> ProposeAsync(ReadOnlyMemory<byte> entry, long raftTerm, CancellationToken cancellationToken) =>
        _active is { Configuration.MayCoordinate: true } active
            ? active.Log.ProposeAsync(entry, raftTerm, cancellationToken)
            : Task.FromException<long>(new NotCoordinatorException("The voter set has changed, and is electing a new coordinator."));

    /// <inheritdoc />
    public async Task<bool> ConfirmLeadershipAsync(long raftTerm, bool isUrgent, CancellationToken cancellationToken) =>
        _active is { } active
        && await active.Log.ConfirmLeadershipAsync(raftTerm, isUrgent, cancellationToken).ConfigureAwait(false)

        // Check this last, because the log may have ended during the round trip.
        && active.Configuration.MayCoordinate;

    /// <inheritdoc />
    public Task ResignAsync(CancellationToken cancellationToken) => _active?.Log.ResignAsync(cancellationToken) ?? Task.CompletedTask;

    /// <inheritdoc />
    public void ReplaceCoordinator(string coordinator, long? raftTerm, int rank) =>
        _active?.Log.ReplaceCoordinator(coordinator, raftTerm, rank);

    /// <summary>Called when the member at an address has a later voter set. Does not block.</summary>
    public void OnNewerVoterSetSeen(EndPoint address)
    {
        // A member that is only slower than its peer has the state already. If it is still behind afterwards, the next handshake shows it.
        var hasState = _isSwitching || _active is { Configuration.AppliesEntries: false };
        if (!hasState && _voters.Value.HasVote && _history.Abandonment is null && !_stopping.IsCancellationRequested
            && Interlocked.Exchange(ref _isCatchingUp, 1) == 0)
        {
            CatchUpAsync(address).Discard(_logger);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        _changes.Writer.TryComplete();
        await _processing.ConfigureAwait(false);
        if (_active is { } active)
        {
            await active.Log.DisposeAsync().ConfigureAwait(false);
        }

        _store.Dispose();
    }

    /// <summary>Publishes a voter set, which is null for the configured one, and creates its log.</summary>
    private ActiveGroup Activate(ActiveConfiguration configuration, VoterList? voters)
    {
        _voters.Update(current => voters is null ? current : current.Adopt(voters, configuration.HasVote) with
        {
            Generation = configuration.Generation,
        });
        var fence = new ConfigurationFence(_machine, configuration, EnqueueSwitch);
        return _active = new ActiveGroup(
            configuration.HasVote ? CreateVoterLog(SettingsOf(_voters.Value), fence) : CreateNonVoterLog(fence, _machine.State),
            configuration);
    }

    private void OnHistorySwitched()
    {
        if (_active?.Configuration is { HasVote: false } configuration)
        {
            configuration.OnHistorySwitched();
            _voters.Update(current => current with { Generation = configuration.Generation });
        }
    }

    private ConsensusSettings SettingsOf(VoterConfiguration voters)
    {
        var settings = _settings.ToConsensusSettings(voters);
        return voters.Generation == VoterList.First
            ? settings
            : settings with { DataDirectory = _store.PathOf(voters.Generation), PreviousDirectory = null, StandaloneMember = null };
    }

    private async Task RecoverAsync(RecoveryRequest request, CancellationToken cancellationToken)
    {
        if (_voters.Value is not { HasVote: true, Generation: var before } voters)
        {
            throw _recoveries.Reject("This member is not a voter, and has no data to recover from. Recover a voter instead.");
        }

        await DiskThreads.RunAsync(_store.Lock).ConfigureAwait(false);
        var (snapshot, formerVoters) = await Recovery.PrepareAsync(request, SettingsOf(voters), voters, cancellationToken)
            .ConfigureAwait(false);
        await DiskThreads.RunAsync(() =>
        {
            _recoveries.AddFormerVoters(formerVoters);
            _store.Begin(snapshot.Voters, before, new LogPosition(snapshot.Index, snapshot.RaftTerm), snapshot.State);
            _recoveries.Complete();
        }).ConfigureAwait(false);
        snapshot.Release();
        Activate(_active!.Configuration.Next(snapshot.Voters), snapshot.Voters);
        _logger.Recovered(snapshot.Index);
    }

    /// <summary>
    /// Continues from the state that removed this member. With an empty state it could follow a member that is behind, find itself in
    /// that member's voter set, and vote there a second time.
    /// </summary>
    private void ResumeAfterRemoval(LogPosition position, ReadOnlyMemory<byte> state)
    {
        _store.Lock();
        _machine.Restore(position, state);
        var voters = _machine.State.Voters!;
        Activate(_active!.Configuration.Next(voters), voters);
        _logger.StartsAsRemoved(voters.Generation);
    }

    /// <summary>
    /// Returns the voter set without this member at the end of its closed log, or null. The removal is not recorded if the member ended
    /// before it applied that entry, or if an earlier release wrote the directory.
    /// </summary>
    private async Task<VoterList?> FindLoggedRemovalAsync(long generation)
    {
        try
        {
            var stored = await StoredState
                .ReadCopyAsync(SettingsOf(_voters.Value), generation, _recoveries.CopyPath, _timeProvider, _stopping.Token)
                .ConfigureAwait(false);
            return stored.State.Voters is { } voters && !voters.Has(_settings.Self) ? voters : null;
        }
        catch (Exception error) when (error is DataDirectoryException or InvalidDataException)
        {
            // The member stops serving, which is always safe.
            return null;
        }
    }

    /// <summary>A state that this member requested as a voter can arrive after its removal, when it has no log left to end.</summary>
    private void EnqueueSwitch(FinalSnapshot state) => _changes.Writer.TryWrite(() =>
    {
        if (_active!.Configuration.EndsAt(state.Voters) && _history.Abandonment is null)
        {
            return SwitchToAsync(state);
        }

        state.Release();
        return Task.CompletedTask;
    });

    private async Task ProcessChangesAsync()
    {
        try
        {
            await foreach (var change in _changes.Reader.ReadAllAsync(_stopping.Token).ConfigureAwait(false))
            {
                await change().ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The member is stopping.
        }
        catch (Exception error)
        {
            _observer.OnFailed(error);
        }
    }

    /// <summary>Stops a voter permanently, and leaves its data as it is. A removed or non-voting member follows the successor.</summary>
    private async Task AbandonAsync()
    {
        if (_active is { Configuration.HasVote: true } active && _history.Abandonment is { } abandonment)
        {
            const string reason = "a recovery has replaced this member's history";
            StopLeading(reason);
            await active.Log.DisposeAsync().ConfigureAwait(false);
            StopLeading(reason);
            await DiskThreads.RunAsync(_store.Lock).ConfigureAwait(false);
            await DiskThreads.RunAsync(() => _recoveries.Abandon(abandonment)).ConfigureAwait(false);
            if (await FindLoggedRemovalAsync(active.Configuration.Generation).ConfigureAwait(false) is { } voters)
            {
                // That entry may be uncommitted, so it is not applied. The successor's state replaces this history anyway.
                var next = active.Configuration.Next(voters);
                next.OnHistorySwitched();
                _logger.StartsAsRemoved(voters.Generation);
                await Activate(next, voters).Log.StartAsync(_stopping.Token).ConfigureAwait(false);
                return;
            }

            _logger.HistoryAbandoned(abandonment.ReportedBy);
            Abandoned?.Invoke(abandonment);
        }
    }

    /// <summary>A log that is still open may name a coordinator again, and so lead to a new session.</summary>
    private void StopLeading(string reason)
    {
        _observer.OnCoordinatorChanged(null);
        EndSession?.Invoke(reason);
    }

    private async Task SwitchToAsync(FinalSnapshot snapshot)
    {
        _isSwitching = true;
        var (voters, before) = (snapshot.Voters, _active!);
        if (snapshot.IsOtherHistory)
        {
            StopLeading("this member bootstrapped a cluster by mistake");
        }

        Failpoints.Reach(Failpoint.ListEnded);
        await before.Log.DisposeAsync().ConfigureAwait(false);
        if (before.Log is RaftLog { HasClosed: false })
        {
            throw new IOException("The log of the previous voter set did not close, so this member cannot safely continue.");
        }

        Failpoints.Reach(Failpoint.ListClosed);

        // The coordinator belonged to the previous voter set.
        _observer.OnCoordinatorChanged(null);
        var next = before.Configuration.Next(voters);
        var position = new LogPosition(snapshot.Index, snapshot.RaftTerm);
        if (next.HasVote)
        {
            var previous = before.Configuration.IsOtherHistory ? VoterConfiguration.NoGeneration : before.Configuration.Generation;
            await DiskThreads.RunAsync(_recoveries.ForgetAbandonment).ConfigureAwait(false);
            await DiskThreads.RunAsync(() => _store.Begin(voters, previous, position, snapshot.State)).ConfigureAwait(false);
        }
        else
        {
            await DiskThreads.RunAsync(() => _store.RecordRemoval(before.Configuration.Generation, position, snapshot.State))
                .ConfigureAwait(false);
        }

        // The next log reads its own copy from the disk.
        snapshot.Release();
        VoterSetEnded?.Invoke();
        var active = Activate(next, voters);
        _isSwitching = false;
        _logger.TakesOver(voters.Generation, string.Join(", ", voters.Names), next.HasVote ? "is a voter" : "is non-voting");
        Failpoints.Reach(Failpoint.NextLogOpening);
        await active.Log.StartAsync(_stopping.Token).ConfigureAwait(false);
    }

    /// <summary>Fetches the state from another member after this one has missed a membership change.</summary>
    private async Task CatchUpAsync(EndPoint address)
    {
        try
        {
            if (await CatchUp.FetchAsync(address, _stopping.Token).ConfigureAwait(false) is { } snapshot
                && _active!.Configuration.Precedes(snapshot.Voters))
            {
                Failpoints.Reach(Failpoint.LaterListReceived);
                EnqueueSwitch(snapshot);
            }

            await Task.Delay(_settings.Timing.RetryDelay, _timeProvider, _stopping.Token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is IOException or InvalidDataException or OperationCanceledException)
        {
            // The next handshake with that member triggers a retry.
        }
        finally
        {
            Volatile.Write(ref _isCatchingUp, 0);
        }
    }

    /// <summary>The log of the current voter set.</summary>
    private sealed record ActiveGroup(IReplicatedLog Log, ActiveConfiguration Configuration);
}
