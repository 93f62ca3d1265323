using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>
/// One process of a member: the driver loop around the real core. It can crash at any step, and its inputs wait while it is paused.
/// </summary>
internal sealed class MemberProcess
{
    private readonly Queue<Action<TimeSpan>> _backlog = [];
    private readonly SortedDictionary<int, ChannelEnd> _channels = [];
    private readonly OutputHandler _outputs;
    private int _lastChannel;
    private int _pauses;
    private bool _isCatchingUp;
    private long _wakeAt = long.MaxValue;

    public MemberProcess(World world, Host host, Guid id)
    {
        World = world;
        Host = host;
        Id = id;
        Lease = host.Lease;
        Session = new MemberSession(world.SessionSettings(host, id));
        Coordinator = new Coordinator(world.CoordinatorSettings(host)) { CommandsPerEntry = world.Settings.CommandsPerEntry };
        Leaderships = new LeadershipView(this);
        Application = new Application(this, new Prng(world.Random.Next()));
        Log = new MemberLog(this);
        Pool = new ThreadPoolModel(this);
        _outputs = new OutputHandler(this);
    }

    public World World { get; }

    public Host Host { get; }

    /// <summary>The random id of this process.</summary>
    public Guid Id { get; }

    /// <summary>The configured lease duration.</summary>
    public TimeSpan Lease { get; }

    public MemberSession Session { get; }

    public Coordinator Coordinator { get; }

    public MemberLog Log { get; }

    public Application Application { get; }

    public ThreadPoolModel Pool { get; }

    public ClusterState State { get; private set; } = ClusterState.Initial;

    /// <summary>The leaderships that this process may act on.</summary>
    public LeadershipView Leaderships { get; }

    public bool IsAlive { get; private set; } = true;

    /// <summary>When this process last became the coordinator, in true time.</summary>
    public long CoordinatesSince { get; private set; }

    public bool IsPaused => _pauses > 0;

    public bool IsListening { get; private set; } = true;

    /// <summary>The number of further outputs after which the process crashes, or null.</summary>
    public int? CrashAfterOutputs { get; set; }

    /// <summary>The sender of the last processed message.</summary>
    public MemberProcess? LastSender { get; private set; }

    public TimeSpan Now => Host.Clock.Read(World.Scheduler.Now);

    private bool ElectsEarly => World.Settings.ElectsEarly && Log.HasVote;

    /// <summary>Passes an input to the loop at once, or when the process resumes.</summary>
    public void Post(Action<TimeSpan> input)
    {
        if (!IsAlive)
        {
            return;
        }

        if (IsPaused)
        {
            _backlog.Enqueue(input);
            return;
        }

        Handle(input);
        if (!_isCatchingUp)
        {
            Tick();
        }
    }

    /// <summary>Runs an action outside the loop at once, or when the process resumes.</summary>
    public void Run(Action action)
    {
        if (IsPaused)
        {
            _backlog.Enqueue(_ => action());
        }
        else if (IsAlive)
        {
            action();
        }
    }

    public void After(long delay, Action<TimeSpan> input) => World.Scheduler.After(delay, () => Post(input));

    public void Pause() => _pauses++;

    /// <summary>Resumes with the queued inputs. Like the driver, it fires no timers between them.</summary>
    public void Resume()
    {
        if (--_pauses > 0 || !IsAlive)
        {
            return;
        }

        _isCatchingUp = true;
        while (IsAlive && _backlog.TryDequeue(out var input))
        {
            Handle(input);
        }

        _isCatchingUp = false;
        Tick();
    }

    /// <summary>Ends the process. Unless that happens silently, the kernel closes its connections.</summary>
    public void Die(bool silently)
    {
        if (!IsAlive)
        {
            return;
        }

        IsAlive = false;
        World.Trace.Line($"{Host.Member}: process dies{(silently ? " with its machine" : "")}");
        Host.Process = null;
        World.History.Died(this);
        Log.Stop(silently);
        if (!silently)
        {
            World.IdleConnections.End(this);
        }

        foreach (var channel in _channels.Values.ToArray())
        {
            if (silently)
            {
                channel.Vanish();
            }
            else
            {
                channel.Close();
            }
        }

        _channels.Clear();
    }

    /// <summary>Rule 6: a member whose listener fails ends its session first. Only then does its address refuse connections.</summary>
    public void FailListener() => Post(now =>
    {
        World.Trace.Line($"{Host.Member}: listener fails");
        Session.Abandon("the listener failed", now);
        _outputs.Drain();
        IsListening = false;
        After(5_000, _ => Die(silently: false));
    });

    /// <summary>Shuts down like the host: hands over, closes the session, and exits after a timeout in any case.</summary>
    public void Shutdown()
    {
        Post(now => Session.Stop(now));
        After(5_000_000, now =>
        {
            World.Coverage.Mark("shutdown timed out");
            Session.Abandon("the shutdown took too long", now);
            _outputs.Drain();
            Die(silently: false);
        });
    }

    public void BecameCoordinator(long raftTerm) => Post(now =>
    {
        World.Trace.Line($"{Host.Member}: coordinates in Raft term {raftTerm}");
        CoordinatesSince = World.Scheduler.Now;
        Coordinator.Predecessor = Session.LastReceived;
        Coordinator.StartCoordinating(raftTerm, State, now, Session.LostSince);
    });

    public void CeasedCoordinator() => Post(_ =>
    {
        if (Coordinator.IsLeading)
        {
            World.Trace.Line($"{Host.Member}: coordinates no longer");
            Coordinator.StopCoordinating("this member no longer coordinates");
        }
    });

    public void Applied(ClusterState state, IReadOnlyList<ClusterEvent>? events) => Post(now =>
    {
        State = state;
        Session.Applied(state, events, now);
        _outputs.Drain();
        Coordinator.Applied(state, events ?? [], now);
    });

    public ChannelEnd AddChannel(bool isClient)
    {
        var end = new ChannelEnd(this, ++_lastChannel, isClient);
        _channels.Add(end.Number, end);
        return end;
    }

    public void Send(int channel, SessionMessage message) => _channels.GetValueOrDefault(channel)?.Send(message);

    public void Close(int channel)
    {
        if (_channels.Remove(channel, out var end))
        {
            end.Close();
        }
    }

    /// <summary>Breaks every channel, like a router that loses its connection table.</summary>
    public void BreakChannels()
    {
        foreach (var channel in _channels.Values.ToArray())
        {
            channel.Other.Break();
            channel.Break();
        }
    }

    /// <summary>Another machine gets the address, and resets the connections that it does not know.</summary>
    public void LoseAddress()
    {
        foreach (var channel in _channels.Values.ToArray())
        {
            channel.Other.Break();
        }
    }

    public void Received(ChannelEnd channel, SessionMessage message) => Post(now =>
    {
        if (!_channels.ContainsKey(channel.Number))
        {
            return;
        }

        LastSender = channel.Other.Process;
        if (message is not (SessionMessage.Renew or SessionMessage.Confirmed))
        {
            World.Trace.Line($"{Host.Member} <- {channel.Other.Process.Host.Member}: {message}");
        }

        if (channel.IsClient)
        {
            Session.Received(channel.Number, message, now);
        }
        else
        {
            Coordinator.Received(channel.Number, WithEndPoint(channel, message), now);
        }
    });

    /// <summary>Like the driver, takes a non-voting member's address from its connection, not from its message.</summary>
    private static SessionMessage WithEndPoint(ChannelEnd channel, SessionMessage message) =>
        message is SessionMessage.Hello { Session.IsNonVoter: true } hello
            ? hello with { Session = hello.Session with { EndPoint = DnsTable.EndPointOf(channel.Other.Process.Host.Id) } }
            : message;

    public void ChannelClosed(ChannelEnd channel) => Post(now =>
    {
        _channels.Remove(channel.Number);
        if (channel.IsClient)
        {
            if (Session.IsOn(channel.Number) && ElectsEarly)
            {
                ReplaceIfCrashed(channel.Other.Process.Host.Member);
            }

            Session.ChannelClosed(channel.Number, now);
        }
        else
        {
            Coordinator.Disconnected(channel.Number, now);
        }
    });

    public void RecoverApplication() => Post(_ => Application.Recover());

    /// <summary>Starts a Raft election without waiting for the timeout, as the product's <c>CoordinatorLink</c> does.</summary>
    public void ReplaceCoordinator(string coordinator, long? raftTerm)
    {
        if (Log.HasVote)
        {
            var rank = Succession.RankOf(Host.Member, coordinator, State.VotersOr(World.ConfiguredVoters), State);
            Host.Raft?.ReplaceCoordinator(coordinator, raftTerm, rank);
        }
    }

    private void ReplaceIfCrashed(string coordinator) => World.Probe(this, coordinator, endPoint: null, response =>
    {
        if (response.Refused)
        {
            Run(() => ReplaceCoordinator(coordinator, raftTerm: null));
        }
    });

    private void Handle(Action<TimeSpan> input)
    {
        input(Now);
        _outputs.Drain();
    }

    private void Tick()
    {
        if (!IsAlive)
        {
            return;
        }

        var now = Now;
        Session.Tick(now);
        _outputs.Drain();
        if (IsAlive && Coordinator.WakeAt <= now)
        {
            Coordinator.Tick(now);
            _outputs.Drain();
        }

        ScheduleWake();
    }

    private void ScheduleWake()
    {
        var wake = (Session.WakeAt, Coordinator.WakeAt) switch
        {
            (null, null) => (TimeSpan?)null,
            (null, { } only) => only,
            ({ } only, null) => only,
            ({ } session, { } coordinator) => session < coordinator ? session : coordinator,
        };
        if (!IsAlive || wake is null)
        {
            return;
        }

        var at = Math.Max(Host.Clock.TrueTimeAt(wake.Value), World.Scheduler.Now + 1);
        if (at < _wakeAt)
        {
            _wakeAt = at;
            World.Scheduler.At(at, () => Wake(at));
        }
    }

    private void Wake(long at)
    {
        if (at == _wakeAt)
        {
            _wakeAt = long.MaxValue;
            Post(static _ => { });
        }
    }
}
