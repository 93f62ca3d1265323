using Failover.Following;
using Failover.Membership;
using Failover.Serialization;

namespace Failover.Simulation.Model;

/// <summary>
/// The I/O of the product's <c>ReconfigurableLog</c>: applies the log of one voter set, and switches to the next. The decisions are the
/// product's, in <see cref="ActiveConfiguration"/> and <see cref="PeerState"/>.
/// </summary>
internal sealed class MemberLog(MemberProcess process) : IRaftProcess
{
    private readonly List<Action<bool>> _waitingForChange = [];
    private StateFollower? _follower;

    /// <summary>The state after the last applied entry, which the driver loop may not have received yet.</summary>
    private ClusterState _applied = ClusterState.Initial;

    public ActiveConfiguration Active { get; private set; } =
        ActiveConfiguration.AtStart(process.Host.Member, process.Host.StoredVoters, process.Host.StartsAsNonVoter);

    public bool HasVote => Active.HasVote;

    /// <summary>What this member serves to those that request its state.</summary>
    public RecentEntries Recent { get; } = new(3_000);

    /// <summary>The coordinator as last known to this member.</summary>
    public string? KnownCoordinator { get; private set; }

    public bool IsAlive => process.IsAlive;

    public bool IsPaused => process.IsPaused;

    public bool HasEnded => !Active.AppliesEntries;

    public long ApplyLag => Host.ApplyLag;

    private World World => process.World;

    private Host Host => process.Host;

    /// <summary>Opens the stored log, or follows a voter.</summary>
    public void Start()
    {
        Open();
        if (HasVote && (World.Settings.ChangesVoters || World.Settings.Recovers))
        {
            ScheduleHandshake();
        }
    }

    /// <summary>The process has ended.</summary>
    public void Stop(bool silently)
    {
        if (!silently)
        {
            NotifyWaiting();
        }

        _follower?.Stop();
        if (HasVote)
        {
            Host.Raft?.Stop();
        }
    }

    /// <summary>
    /// Calls back once: with true when the state or the coordinator has changed, and with false when the process has ended.
    /// </summary>
    public void WhenChanged(Action<bool> callback) => _waitingForChange.Add(callback);

    public void Run(Action action) => process.Run(action);

    public void RunOnThreadPool(Action action) => process.Pool.Run(action);

    public bool MustResign() => process.Pool.MustResign();

    public void BecameCoordinator(long raftTerm) => process.BecameCoordinator(raftTerm);

    public void CeasedCoordinator() => process.CeasedCoordinator();

    public void CoordinatorChanged(string? member)
    {
        KnownCoordinator = member;
        NotifyWaiting();
        process.Post(now => process.Session.SetCoordinator(member, now));
    }

    public void Apply(long index, long raftTerm, byte[] entry)
    {
        if (Active.AppliesEntries)
        {
            var decoded = CoreCodec.DecodeEntry(entry);
            var result = StateMachine.Apply(_applied, index, raftTerm, decoded);
            World.History.Applied(process, index, decoded, _applied, result);
            _applied = result.State;
            Recent.Applied(new CommittedEntry(index, raftTerm, entry), _applied);
            Publish(result.Events);
        }
    }

    public byte[] CreateSnapshot() => CoreCodec.Encode(_applied);

    public void Restore(byte[] state)
    {
        if (Active.AppliesEntries)
        {
            _applied = CoreCodec.DecodeState(state);
            World.History.Restored(process, _applied);
            Recent.Restored(_applied, raftTerm: 0);
            Publish(events: null);
        }
    }

    private void Publish(IReadOnlyList<ClusterEvent>? events)
    {
        NotifyWaiting();
        process.Applied(_applied, events);
        if (Active.TryEnd(_applied))
        {
            // Closing one log and opening the next can take long, and the process may end meanwhile.
            var snapshot = new FinalSnapshot(_applied.Voters!, _applied.Index, RaftTerm: 0, new(CreateSnapshot()));
            var (random, lease) = (World.Random, process.Lease.Ticks / 10);
            var delay = random.Chance(80) ? random.Between(1_000, 60_000) : random.Between(60_000, 3 * lease);
            World.Scheduler.After(delay, () => Run(() => SwitchTo(snapshot)));
        }
    }

    private void NotifyWaiting()
    {
        if (_waitingForChange.Count > 0)
        {
            Action<bool>[] waiting = [.. _waitingForChange];
            _waitingForChange.Clear();
            Array.ForEach(waiting, callback => callback(IsAlive));
        }
    }

    private void Open()
    {
        _follower = HasVote ? null : new StateFollower(World, process);
        if (_follower is null)
        {
            Host.Raft = Host.Logs[Active.Generation];
            Host.Raft.Start(this);
        }
        else
        {
            _follower.Start(_applied);
        }
    }

    private void SwitchTo(FinalSnapshot snapshot)
    {
        var (voters, wasVoter) = (snapshot.Voters, HasVote);
        if (!Active.Precedes(voters))
        {
            return;
        }

        World.Trace.Line($"{Host.Member}: switches to voter set {voters.Generation}: {string.Join(", ", voters.Names)}");
        var raftTerm = Host.Raft?.Term ?? 0;
        if (wasVoter)
        {
            Host.Raft!.Leave();
        }

        _follower?.Stop();
        if (!IsAlive)
        {
            // It crashed while it processed the loss of its coordinator.
            return;
        }

        Active = Active.Next(voters);
        World.Coverage.Mark(HasVote ? "switched to a later voter set" : "voter became non-voting");
        if (HasVote)
        {
            World.CreateLog(Host, snapshot, raftTerm);
        }

        Open();
        if (HasVote && !wasVoter)
        {
            ScheduleHandshake();
        }
    }

    /// <summary>Members connect to each other all the time, and each handshake carries the generation of the sender's voter set.</summary>
    private void ScheduleHandshake() => World.Scheduler.After(World.Random.Between(30_000, 120_000), () =>
    {
        if (!IsAlive || !HasVote)
        {
            return;
        }

        Host[] peers =
            [.. World.AllHosts.Where(host => host != Host && host.Process is { Log: var log } && (Knows(host) || log.Knows(Host)))];
        if (peers.Length > 0
            && World.Random.Pick(peers) is { IsOn: true, Process: { IsListening: true, IsPaused: false, Log: var peer } }
            && peer.Active.Generation > Active.Generation
            && World.Network.Reaches(Host.Id, peer.Host.Id))
        {
            CatchUp(peer);
        }

        ScheduleHandshake();
    });

    private void CatchUp(MemberLog peer)
    {
        var response = peer.Recent.FindUpdate(new StateQuery(null, 0, 0));
        World.Scheduler.After(World.Network.Delay(peer.Host.Id, Host.Id), () =>
        {
            if (World.Network.Reaches(peer.Host.Id, Host.Id)
                && PeerState.Read(response, _applied, Host.Member) is { } state
                && (ClusterHistory.Of(_applied.Origin) is not { } own || own.Compare(state.History!.Value) == HistoryVerdict.Compatible))
            {
                World.Coverage.Mark("later voter set fetched from a peer");
                Run(() => SwitchTo(state.Snapshot));
            }
        });
    }

    private bool Knows(Host other) => _applied.VotersOr(World.ConfiguredVoters).Contains(other.Member);
}
