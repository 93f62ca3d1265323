using Failover.Raft;

namespace Failover.Simulation.Model;

/// <summary>
/// One voter's Raft. It drives the product's decisions (<c>Failover.Core/Raft</c>) as the product's <c>RaftNode</c> and
/// <c>HeartbeatLoop</c> do, and models what DotNext decides: terms, votes and log matching. The term, vote and log survive a crash.
/// </summary>
internal sealed class RaftNode
{
    /// <summary>How many round trips a request may take in addition to its timeout, as in <c>MemberLink</c>.</summary>
    private const int RoundTripsPerRequest = 4;

    /// <summary>The longest round trip that counts, in microseconds, as in <c>RoundTripEstimate</c>.</summary>
    private const long MaxRoundTrip = 2_000_000;

    private readonly RaftGroup _group;
    private IRaftProcess? _process;
    private ElectionBackoff _backoff = new(Timing.Default);
    private RaftCandidate? _candidate;
    private RaftLeader? _leadership;
    private string? _leader;
    private (string Name, long RaftTerm)? _lastLeader;
    private long _wakeUps;

    public RaftNode(RaftGroup group, int self)
    {
        _group = group;
        Self = self;
        Voters = new VoterSet(RaftGroup.NameOf(self), group.Voters);
        Log = new RaftStore(group, this);
    }

    public int Self { get; }

    public string Name => Voters.Self;

    public VoterSet Voters { get; }

    public RaftStore Log { get; }

    public long Term { get; private set; }

    /// <summary>The candidate that this member has voted for in its Raft term, or null.</summary>
    public string? Vote { get; private set; }

    public bool IsLeader => _leadership is not null;

    /// <summary>Whether this leader withholds all heartbeats, because it needs the starved thread pool, even to resign.</summary>
    public bool IsStarved { get; private set; }

    /// <summary>The running process, or null.</summary>
    public IRaftProcess? Process => _process is { IsAlive: true } ? _process : null;

    public TimeSpan Now => TimeSpan.FromMicroseconds(_group.Scheduler.Now);

    public ElectionTimeouts Timeouts => new(Timing.Default, _backoff.Factor, flushTime: TimeSpan.Zero, mayHaveSlowerLeader: false);

    public bool HasLiveLeader =>
        _leadership is { } own ? Timeouts.IsLeaderLive(own.TimeSinceQuorum) : Schedule.HasLiveLeader(Now, Timeouts);

    private ElectionSchedule Schedule => _candidate!.Schedule;

    /// <summary>Starts a process of this member, with its log and the state of its last snapshot.</summary>
    public void Start(IRaftProcess process)
    {
        (_process, _leadership, _leader, _lastLeader) = (process, null, null, null);
        _backoff = new ElectionBackoff(Timing.Default);
        _candidate = new RaftCandidate(_group, this);
        Log.Open();
        WakeAfter(TimeSpan.Zero);
    }

    /// <summary>Initializes the disk of a member that begins with the state of an earlier voter set.</summary>
    public void Begin(IEnumerable<RaftEntry> log, byte[] state, long term)
    {
        Log.Initialize(log, state);
        Term = Math.Max(term, Log.LastTerm);
    }

    /// <summary>Leaves the group while the process keeps running.</summary>
    public void Leave()
    {
        StepDown();
        Follow(null);
        Stop();
    }

    /// <summary>Forgets everything that is not durable.</summary>
    public void Stop() => (_process, _leadership, _candidate) = (null, null, null);

    /// <inheritdoc cref="RaftStore.Read"/>
    public (ClusterState State, IReadOnlyList<RaftEntry> Log) Read() => Log.Read();

    /// <summary>Raises the Raft term as lost elections do in Raft without pre-votes.</summary>
    public void MissElections(int terms) => (Term, Vote) = (Term + terms, Name);

    /// <summary>Appends an entry if this member leads in that Raft term.</summary>
    public void Propose(byte[] payload, long raftTerm, Action<bool> done)
    {
        if (_leadership is { } own && Term == raftTerm)
        {
            own.Propose(payload, done);
            return;
        }

        _group.Coverage.Mark("proposal refused: no longer Raft leader");
        _group.Scheduler.After(1, () => done(false));
    }

    /// <summary>Confirms with a majority that this member led in that Raft term at some instant after the call.</summary>
    public void Barrier(long raftTerm, Action<bool> done)
    {
        if (_leadership is { } own && Term == raftTerm)
        {
            own.Confirm(done);
            return;
        }

        _group.Scheduler.After(1, () => done(false));
    }

    public void Resign(long raftTerm) => _group.Scheduler.After(1, () =>
    {
        if (Term == raftTerm)
        {
            ResignNow();
        }
    });

    /// <inheritdoc cref="ElectionSchedule.OnLeaderLost"/>
    public void ReplaceCoordinator(string coordinator, long? raftTerm, int rank)
    {
        var ended = raftTerm ?? (_lastLeader?.Name == coordinator ? _lastLeader?.RaftTerm : null);
        if (Process is not null && coordinator != Name && ended == Term && Schedule.OnLeaderLost(Term, rank, Now))
        {
            _group.Coverage.Mark("early Raft election");
            WakeAfter(TimeSpan.Zero);
        }
    }

    /// <summary>Votes for itself in the next Raft term, for which it has collected the other votes, and leads.</summary>
    public void Lead()
    {
        (Term, Vote, IsStarved) = (Term + 1, Name, false);
        _group.Trace.Line($"{Name}: wins Raft term {Term}");
        _group.Invariants.OnElected(this);
        Schedule.OnElected(Now);
        var leadership = _leadership = new RaftLeader(_group, this);
        Follow(Name);
        leadership.Begin();
        WakeAfter(Timing.Default.HeartbeatInterval);
    }

    public bool Leads(RaftLeader leadership) => _leadership == leadership;

    public void ResignNow()
    {
        if (IsLeader)
        {
            Schedule.OnResigned(Now);
            StepDown();
        }
    }

    /// <summary>Adopts a Raft term if it is later than this member's.</summary>
    public void Adopt(long term)
    {
        if (term > Term && Process is not null)
        {
            (Term, Vote) = (term, null);
            StepDown();
        }
    }

    /// <summary>Records the leader, and notifies the process of a change. The process may die during any notification.</summary>
    public void Follow(string? leader)
    {
        _lastLeader = leader is null ? _lastLeader : (leader, Term);
        if (leader != _leader)
        {
            _leader = leader;
            Process?.CoordinatorChanged(leader);
        }
    }

    public void OnApplied(long index, RaftEntry entry) => _leadership?.OnApplied(index, entry);

    /// <summary>Runs an action after a delay, or when a paused process resumes, unless this node has stopped by then.</summary>
    public void After(long microseconds, Action action)
    {
        var process = _process;
        _group.Scheduler.After(microseconds, () => RunIn(process, action));
    }

    /// <summary>Runs an action at once, or when the starved thread pool recovers, unless this node has stopped by then.</summary>
    public void OnThreadPool(Action action)
    {
        var process = _process;
        process?.RunOnThreadPool(() => RunIn(process, action));
    }

    /// <summary>Schedules the next turn of the heartbeat loop, instead of the pending one.</summary>
    public void WakeAfter(TimeSpan delay)
    {
        var wakeUp = ++_wakeUps;
        After((long)Math.Ceiling(delay.TotalMicroseconds), () =>
        {
            if (wakeUp == _wakeUps)
            {
                Tick();
            }
        });
    }

    /// <summary>Sends a request, and calls back unless the request or its response is lost.</summary>
    public void Send(string member, Action<RaftNode, Action<RaftResponse>> handle, Action<RaftResponse> onResponse)
    {
        if (Process is { } process && _group.Find(member) is { Process: not null } other)
        {
            Deliver(other, other._process, () => handle(other, response => other.Deliver(this, process, () => onResponse(response))));
        }
    }

    /// <summary>Sends a request that needs the receiver's thread pool, and calls back once: with null after a timeout.</summary>
    public void Send(string member, TimeSpan timeout, Action<RaftNode, Action<RaftResponse>> handle, Action<RaftResponse?> onResponse)
    {
        var isPending = true;
        var roundTrip = Math.Min(MaxRoundTrip, 2 * _group.Network.Delay(Self, RaftGroup.HostIdOf(member)));
        After((long)timeout.TotalMicroseconds + (RoundTripsPerRequest * roundTrip), () => Complete(null));
        Send(member, (other, respond) => other.OnThreadPool(() => handle(other, respond)), response => Complete(response));

        void Complete(RaftResponse? response)
        {
            if (isPending)
            {
                isPending = false;
                onResponse(response);
            }
        }
    }

    public void OnVote(string candidate, RaftRequest.Vote vote, Action<RaftResponse> respond) =>
        _candidate!.WhenYielding(candidate, vote, yields =>
        {
            var isGranted = yields && !HasLiveLeader && Grant(candidate, vote);
            respond(new RaftResponse(Term, isGranted ? RaftVerdict.Yes : RaftVerdict.No));
        });

    /// <summary>Only a heartbeat of the known leader is handled without the thread pool.</summary>
    public void OnHeartbeat(string leader, RaftRequest.Append heartbeat, Action<RaftResponse> respond)
    {
        if (_leader == leader && heartbeat.IsHeartbeatFor(Term, Log.LastIndex))
        {
            respond(OnAppend(leader, heartbeat));
        }
        else
        {
            OnThreadPool(() => respond(OnAppend(leader, heartbeat)));
        }
    }

    public RaftResponse OnAppend(string leader, RaftRequest.Append append)
    {
        var isHeartbeat = _leader == leader && append.IsHeartbeatFor(Term, Log.LastIndex);
        if (!AcceptLeader(leader, append.RaftTerm))
        {
            return new RaftResponse(Term, RaftVerdict.No, Log.LastIndex);
        }

        var committed = Log.CommitIndex;
        var fresh = append.PrecedingIndex > 0 && append.PrecedingIndex < committed
            ? append.After(committed, Log.TermAt(committed))
            : append;
        if (!Log.TryAppend(fresh))
        {
            return new RaftResponse(Term, isHeartbeat ? RaftVerdict.Yes : RaftVerdict.No, Log.LastIndex);
        }

        Log.Commit(Math.Min(fresh.CommitIndex, fresh.PrecedingIndex + fresh.Entries.Count));
        return new RaftResponse(Term, append.EndsInLeaderTerm ? RaftVerdict.Stored : RaftVerdict.Yes);
    }

    public RaftResponse OnInstall(string leader, long term, IReadOnlyList<RaftEntry> entries, byte[] state)
    {
        if (!AcceptLeader(leader, term))
        {
            return new RaftResponse(Term, RaftVerdict.No);
        }

        Log.Install(entries, state);
        return new RaftResponse(Term, RaftVerdict.Yes);
    }

    private void Tick()
    {
        _backoff.Tick(Now, Term, hasLeader: _leader is not null, isElectable: _leader is null && IsMajorityConnected());
        if (_leadership is not { } own)
        {
            var left = Schedule.UntilCampaign(Now, Timeouts);
            WakeAfter(left > TimeSpan.Zero ? left : Timing.Default.HeartbeatInterval);
            if (left <= TimeSpan.Zero)
            {
                OnThreadPool(CampaignIfDue);
            }

            return;
        }

        WakeAfter(Timing.Default.HeartbeatInterval);
        IsStarved = Voters.Quorum > 1 && _process!.MustResign();
        if (IsStarved)
        {
            OnThreadPool(ResignNow);
        }
        else if (_group.LeaderNoticesLostQuorum && Voters.Quorum > 1 && Timeouts.IsQuorumLost(own.CountSilence()))
        {
            _group.Coverage.Mark("Raft leader noticed that its quorum is lost");
            ResignNow();
        }
        else
        {
            own.SendHeartbeats();
        }
    }

    private void CampaignIfDue()
    {
        if (!IsLeader && Schedule.UntilCampaign(Now, Timeouts) <= TimeSpan.Zero)
        {
            _candidate!.Campaign();
        }
    }

    private bool IsMajorityConnected() => Voters.ReachedByQuorum(member =>
        _group.Find(member) is { Process: not null } other && _group.Network.Reaches(Self, other.Self) ? 1 : 0) > 0;

    /// <summary>DotNext's rules for a vote: a Raft term that is not stale, a log that is up to date, and one vote per Raft term.</summary>
    private bool Grant(string candidate, RaftRequest.Vote vote)
    {
        var isEligible = vote.RaftTerm >= Term && (vote.LastTerm, vote.LastIndex).CompareTo((Log.LastTerm, Log.LastIndex)) >= 0;
        if (vote.IsPreVote)
        {
            return isEligible;
        }

        if (vote.RaftTerm > Term)
        {
            Adopt(vote.RaftTerm);
            Follow(null);
        }

        if (!isEligible || Process is null || (Vote ?? candidate) != candidate)
        {
            return false;
        }

        Vote = candidate;
        Schedule.OnVoted(Now);
        return true;
    }

    /// <returns>False if the leader's Raft term is stale, or the process has died.</returns>
    private bool AcceptLeader(string leader, long term)
    {
        if (term < Term)
        {
            return false;
        }

        _group.Invariants.OnAcceptsLeader(this, term);
        Schedule.OnLeaderMessage(term, Now);
        Adopt(term);
        Follow(leader);
        return Process is not null;
    }

    private void StepDown()
    {
        if (_leadership is { } own)
        {
            _leadership = null;
            own.FailPending();
            Process?.CeasedCoordinator();
            Follow(null);
        }
    }

    /// <summary>Delivers a message, which is lost in a partition and at a process that has ended, and waits at a paused one.</summary>
    private void Deliver(RaftNode other, IRaftProcess? receiver, Action message)
    {
        if (Process is not null && _group.Network.Reaches(Self, other.Self))
        {
            _group.Scheduler.After(_group.Network.Delay(Self, other.Self), () =>
            {
                if (_group.Network.Reaches(Self, other.Self))
                {
                    other.RunIn(receiver, message);
                }
            });
        }
    }

    private void RunIn(IRaftProcess? process, Action action)
    {
        if (process is { IsPaused: true })
        {
            process.Run(RunIfCurrent);
        }
        else
        {
            RunIfCurrent();
        }

        void RunIfCurrent()
        {
            if (process is not null && Process == process)
            {
                action();
            }
        }
    }
}
