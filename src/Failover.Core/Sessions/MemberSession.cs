using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>
/// A member's side of its session: renews it with the coordinator, and decides when leaderships of this process begin and end (rules 1, 5
/// and 8). Pure: time comes in, outputs go out. Not thread-safe.
/// </summary>
internal sealed class MemberSession
{
    private readonly MemberSettings _settings;
    private readonly List<SessionOutput> _outputs = [];
    private readonly RenewalTracker _lease;
    private readonly CoordinatorChannel _channel;
    private readonly ActingLeaderships _leaderships;
    private readonly PendingQuestions _questions;
    private readonly CandidacyReports _candidacy;

    private ClusterState _state = ClusterState.Initial;
    private string? _unfit;
    private StoppingPhase _stopping;
    private TimeSpan? _renewAt;

    /// <summary>Whether a renewal was confirmed on the present channel.</summary>
    private bool _isConfirmed;

    public MemberSession(MemberSettings settings)
    {
        _settings = settings;
        _lease = new RenewalTracker(settings);
        _channel = new CoordinatorChannel(settings, Output);
        _leaderships = new ActingLeaderships(settings, _channel, Output);
        _questions = new PendingQuestions(_channel);
        _candidacy = new CandidacyReports(settings, _channel);
        Id = new SessionId(settings.Member, 1);
    }

    /// <summary>The session that is open, or that this member tries to open.</summary>
    public SessionId Id { get; private set; }

    /// <summary>Whether the coordinator has welcomed this session on the present channel.</summary>
    public bool IsOpen => _channel.IsOpen;

    /// <summary>Since when the channel to the last coordinator is lost; null while one is open, and before the first.</summary>
    public TimeSpan? LostSince => _channel.LostSince;

    /// <summary>When the session wants <see cref="Tick"/> to be called, if nothing happens before; null for never.</summary>
    public TimeSpan? WakeAt =>
        new[] { _lease.StopAt, _channel.RetryAt, IsOpen ? _renewAt : null, _channel.SilentAt }.Min();

    /// <inheritdoc cref="CoordinatorChannel.UnreadSince" />
    public TimeSpan? UnreadSince { get => _channel.UnreadSince; set => _channel.UnreadSince = value; }

    /// <summary>Takes what is to be done.</summary>
    public IReadOnlyList<SessionOutput> TakeOutputs()
    {
        SessionOutput[] taken = [.. _outputs];
        _outputs.Clear();
        return taken;
    }

    /// <summary>Whether that channel is the one to the coordinator.</summary>
    public bool IsOn(int channel) => _channel.IsOn(channel);

    /// <summary>
    /// Rule 5: whether this member may act as leader in that term. The applied state names its session, and its lease is running.
    /// </summary>
    public bool ActsIn(string election, long term, TimeSpan now) => _lease.IsRunning(now) && _leaderships.Has(election, term);

    /// <summary>Raft says who coordinates, or null while nobody is known to.</summary>
    public void CoordinatorIs(string? member, TimeSpan now)
    {
        if (_channel.Coordinator != member)
        {
            _channel.Follow(member, now);
            Tick(now);
        }
    }

    /// <summary>A dial of that member succeeded; it may be one that is no longer wanted.</summary>
    public void Dialled(string member, int channel, TimeSpan now)
    {
        if (_channel.Dialled(member, channel))
        {
            _isConfirmed = false;
            Greet(now);
        }
    }

    public void DialFailed(string member, TimeSpan now) => _channel.DialFailed(member, now);

    public void ChannelClosed(int channel, TimeSpan now) => _channel.Lost(channel, now);

    public void Received(int channel, SessionMessage message, TimeSpan now)
    {
        Tick(now);
        if (!IsOn(channel))
        {
            return;
        }

        _channel.Heard(now);
        switch (message)
        {
            case SessionMessage.Welcome welcome when welcome.Id == Id && _channel.IsGreeting:
                OnWelcome(now);
                break;
            case SessionMessage.Outdated outdated when outdated.LastIncarnation >= Id.Incarnation:
                Id = Id with { Incarnation = outdated.LastIncarnation };
                EndSession("the coordinator had closed it", now);
                break;
            case SessionMessage.NotWelcome refusal:
                Output(new SessionOutput.Refused(refusal.Reason));
                _channel.Refused(refusal.Reason, now);
                break;
            case SessionMessage.Confirmed confirmed when IsOpen:
                OnConfirmed(confirmed.Number, now);
                break;
            case SessionMessage.Release release:
                _leaderships.AskedToRelease(release);
                break;
            case SessionMessage.Look look:
                Output(new SessionOutput.Look(look.Member, look.EndPoint));
                break;
            case SessionMessage.Consult consult:
                Output(new SessionOutput.Consult(channel, consult));
                break;
            case SessionMessage.Ceased ceased:
                Output(new SessionOutput.CoordinatorCeased(_channel.Coordinator!, ceased.RaftTerm));
                break;
            case SessionMessage.Explained explained:
                _questions.Explained(explained.Key);
                Output(new SessionOutput.Explained(explained.Key, explained.Explanation));
                break;
            case SessionMessage.Answer answer when _questions.Answered(answer.Result):
                Output(new SessionOutput.Answered(answer.Result));
                break;
        }
    }

    /// <summary>New state was applied: with the events that led to it, or without where a snapshot replaced it.</summary>
    public void Applied(ClusterState state, IReadOnlyList<ClusterEvent>? events, TimeSpan now)
    {
        var isAnother = _state.Origin is { } origin && origin != state.Origin;
        _state = state;
        if (isAnother)
        {
            // What this member leads, it leads in a cluster that is gone.
            EndSession("the cluster has begun anew", now);
        }
        else if (state.Find(Id) is { Deposed: { } why })
        {
            EndSession($"deposed: {why}", now);
        }
        else if (events is null)
        {
            CompareWithState(now);
        }
        else
        {
            foreach (var change in events)
            {
                Follow(change, now);
            }
        }

        ContinueStopping();
    }

    /// <summary>Time has passed.</summary>
    public void Tick(TimeSpan now)
    {
        if (_lease.HasLapsed(now))
        {
            EndSession("the lease ran out", now);
        }

        _channel.Tick(now);
        if (IsOpen && now >= _renewAt)
        {
            Renew(now);
        }
    }

    /// <summary>Why this member is unfit to lead, or null. The coordinator learns it at once.</summary>
    public void SetFitness(string? unfit, TimeSpan now)
    {
        if (_unfit != unfit)
        {
            _unfit = unfit;
            Renew(now);
        }
    }

    /// <summary>Reports a position with the next renewal.</summary>
    public void SetPosition(string election, long position) => _candidacy.SetPosition(election, position);

    /// <summary>Asks the application to release a leadership, and the coordinator, after that, to promote another.</summary>
    public void Resign(string election, long term, VacancyCause cause, string? reason, int quarantineMs) =>
        _leaderships.AskRelease(new SessionMessage.Released(election, term, cause, reason, quarantineMs));

    /// <summary>The application no longer acts in that term.</summary>
    public void Released(string election, long term, TimeSpan now)
    {
        if (_leaderships.Finished(election, term) && _channel.IsGreeting)
        {
            Greet(now);
        }

        if (_leaderships.Released(election, term))
        {
            ContinueStopping();
        }
    }

    /// <summary>Releases everything, then says goodbye; <see cref="SessionOutput.Stopped"/> follows.</summary>
    public void Stop(TimeSpan now)
    {
        if (_stopping == StoppingPhase.None)
        {
            _stopping = StoppingPhase.Releasing;
            Renew(now);
            _leaderships.AskReleaseOfAll();
            ContinueStopping();
        }
    }

    /// <summary>Ends the session at once: the lease was seen to lapse, or the listener failed (rule 6).</summary>
    public void Abandon(string reason, TimeSpan now) => EndSession(reason, now);

    /// <summary>Ends the session at once, and asks for no other: this process ends.</summary>
    public void Close(string reason, TimeSpan now)
    {
        if (_stopping == StoppingPhase.None)
        {
            _stopping = StoppingPhase.Releasing;
        }

        EndSession(reason, now);
    }

    /// <summary>Sends an operator command, again after every reconnection, until it is answered or forgotten.</summary>
    public void Ask(OperatorCommand command) => _questions.Add(command);

    /// <summary>Asks the coordinator to explain an election, again after every reconnection, until it is answered or forgotten.</summary>
    public void Ask(SessionMessage.Query query) => _questions.Add(query);

    public void Forget(string key) => _questions.Forget(key);

    /// <summary>What this member saw when it looked at another.</summary>
    public void Saw(string member, Reachability address, Guid? process) =>
        _channel.SendIfOpen(new SessionMessage.Seen(member, address, HeardMsAgo: null) { Process = process });

    /// <summary>The application's policy has decided. Another coordinator than the one that asked would not know what about.</summary>
    public void Decided(int channel, long id, PromotionVerdict verdict)
    {
        if (IsOn(channel))
        {
            _channel.SendIfOpen(new SessionMessage.Decided(id, verdict.Kind, verdict.Member, verdict.Reason));
        }
    }

    /// <summary>Renews now; <see cref="SessionOutput.LeaseConfirmed"/> follows when a quorum confirmed it.</summary>
    public void Confirm(long request, TimeSpan now)
    {
        _lease.RequestConfirmation(request);
        Renew(now);
    }

    private void Output(SessionOutput output) => _outputs.Add(output);

    private void Greet(TimeSpan now)
    {
        _channel.BeginGreeting(now);
        if (_leaderships.IsFinishing)
        {
            // A new session would end the one before at once, and another member be promoted beside the services that still run.
            return;
        }

        if (_lease.Until is null && !_state.IsOpen(Id))
        {
            Id = Id with { Incarnation = Math.Max(Id.Incarnation, _state.LastIncarnationOf(_settings.Member) + 1) };
        }

        var isJoined = _state.Voters is { } voters ? !voters.Has(_settings.Member) : _settings.IsJoined;
        var hello = new SessionMessage.Hello(_settings.Describe(Id, isJoined, _unfit))
        {
            HasPolicies = true,
            ClusterAddress = _settings.ClusterAddress,
        };
        _channel.Send(isJoined ? hello with { Origin = _state.Origin } : hello);
    }

    private void OnWelcome(TimeSpan now)
    {
        _channel.Open();

        // The renewal goes first, because a coordinator may need longer than a lease to process thousands of registrations.
        Renew(now);
        _candidacy.SendAll();
        _leaderships.SendReleased();
        _questions.SendAll();
        if (_stopping == StoppingPhase.SaidGoodbye)
        {
            // It was lost with the channel before, or the session would be closed.
            _channel.SendIfOpen(new SessionMessage.Goodbye());
        }

        ContinueStopping();
    }

    private void OnConfirmed(long number, TimeSpan now)
    {
        if (!_lease.Confirm(number))
        {
            return;
        }

        Output(new SessionOutput.ExtendLease(Id, _lease.Until!.Value));
        foreach (var request in _lease.TakeConfirmedRequests())
        {
            Output(new SessionOutput.LeaseConfirmed(request));
        }

        if (!_isConfirmed)
        {
            // The coordinator promotes nobody who may not hear it (rule 8): let it know at once that this channel works.
            _isConfirmed = true;
            CompareWithState(now);
            Renew(now);
        }
    }

    private void Renew(TimeSpan now)
    {
        if (IsOpen)
        {
            _renewAt = now + _settings.Timing.RenewalInterval;
            _candidacy.SendChanged();
            var isUrgent = !_isConfirmed || _lease.HasRequests;
            _channel.SendIfOpen(new SessionMessage.Renew(
                _lease.Send(now), _lease.LastConfirmed, _unfit, _stopping != StoppingPhase.None, isUrgent));
        }
    }

    private void Follow(ClusterEvent change, TimeSpan now)
    {
        switch (change)
        {
            case ClusterEvent.SessionClosed closed when closed.Session.Id == Id:
                EndSession($"closed: {closed.Reason}", now);
                break;
            case ClusterEvent.Promoted promoted when promoted.Leader == Id:
                Begin(promoted.Election, promoted.Term, promoted.Cause, now);
                break;
            case ClusterEvent.Vacated vacated when vacated.Leader == Id:
                _leaderships.Vacated(vacated.Election, vacated.Term, $"vacated: {VacancyText.Of(vacated.Cause)}");
                break;
        }
    }

    private void CompareWithState(TimeSpan now)
    {
        if (_lease.Until is not null
            && !_state.IsOpen(Id)
            && _state.LastIncarnationOf(Id.Member) >= Id.Incarnation)
        {
            EndSession("closed, as a snapshot shows", now);
            return;
        }

        _leaderships.CompareWith(_state, Id);
        foreach (var election in _state.Elections.Values.Where(election => election.Leader == Id))
        {
            Begin(election.Name, election.Term, election.Cause, now);
        }
    }

    private void Begin(string election, long term, VacancyCause cause, TimeSpan now)
    {
        if (_lease.IsRunning(now))
        {
            _leaderships.Begin(election, term, cause, isStopping: _stopping != StoppingPhase.None);
        }
    }

    /// <summary>Whatever was held under this session is over; the next one is another life of this member.</summary>
    private void EndSession(string reason, TimeSpan now)
    {
        _leaderships.EndAll(reason);
        _lease.Reset();
        Output(new SessionOutput.EndLease(Id, reason));
        Id = Id with { Incarnation = Id.Incarnation + 1 };
        if (_stopping != StoppingPhase.None)
        {
            FinishStopping();
        }
        else if (_channel.IsGreeting || IsOpen)
        {
            _isConfirmed = false;
            Greet(now);
        }
    }

    private void ContinueStopping()
    {
        if (_stopping != StoppingPhase.Releasing || !_leaderships.IsEmpty)
        {
            return;
        }

        if (IsOpen)
        {
            _stopping = StoppingPhase.SaidGoodbye;
            _channel.SendIfOpen(new SessionMessage.Goodbye());
        }
        else if (_lease.Until is null)
        {
            FinishStopping();
        }
    }

    private void FinishStopping()
    {
        if (_stopping != StoppingPhase.Done)
        {
            _stopping = StoppingPhase.Done;
            _channel.Close("the member stops");
            Output(new SessionOutput.Stopped());
        }
    }
}
