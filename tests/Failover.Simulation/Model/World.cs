using Failover.Membership;
using Failover.Serialization;
using Failover.Simulation.Checks;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>A whole simulated cluster: hosts, clocks, network, Raft, processes; one seed decides everything in it.</summary>
internal sealed class World
{
    private const long DialTimeout = 500_000;
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly RaftGroup _raft;
    private readonly Dictionary<string, RaftGroup> _later = [];

    public World(WorldSettings settings, ulong seed, Coverage coverage, bool trace)
    {
        Settings = settings;
        Random = new Prng(seed);
        Coverage = coverage;
        Trace = new Trace(Agenda, trace);
        Network = new Network(Agenda, Random, settings.Members + 1 + settings.Joined, settings.LongestDelay);
        Names = new NameTable(Agenda);
        IdleConnections = new IdleConnections(this);
        History = new History(this);
        OwnPolicy = new OwnPolicy(this);
        ConnectionPatience = Random.Between(400_000, 8_000_000);
        _raft = new RaftGroup(settings.Members)
        {
            Agenda = Agenda,
            Random = Random,
            Network = Network,
            Coverage = coverage,
            Trace = Trace,
            LeaderNoticesLostQuorum = settings.LeaderNoticesLostQuorum,
            UsesPreVote = settings.UsesPreVote,
            MaxEntriesPerRequest = settings.SendsInParts ? 1 : int.MaxValue,
        };
        for (var place = 0; place < settings.Members; place++)
        {
            var clock = new HostClock(Random.Between(1_000_000, 1_000_000_000), settings.ClockRates[place]);
            Hosts.Add(new Host(place, WorldSettings.NameOf(place), clock, _raft[place]) { Lease = settings.Lease, CanVote = true });
        }

        for (var place = settings.Members + 1; place <= settings.Members + settings.Joined; place++)
        {
            var clock = new HostClock(Random.Between(1_000_000, 1_000_000_000), Random.Between(-9_900, 9_900));
            var name = settings.ListsChange ? WorldSettings.NameOf(place) : $"j{place}";
            Joined.Add(new Host(place, name, clock, null) { Lease = settings.Lease, IsJoined = true, CanVote = settings.ListsChange });
        }
    }

    public WorldSettings Settings { get; }

    public Agenda Agenda { get; } = new();

    /// <summary>Decides what the plan of faults does not: delays, time-outs, ids.</summary>
    public Prng Random { get; }

    public Coverage Coverage { get; }

    public Trace Trace { get; }

    public Network Network { get; }

    /// <summary>Which machines the members' names stand for.</summary>
    public NameTable Names { get; }

    /// <summary>By which processes learn that others have ended.</summary>
    public IdleConnections IdleConnections { get; }

    public History History { get; }

    /// <summary>The hosts of the members that vote, by place.</summary>
    public List<Host> Hosts { get; } = [];

    /// <summary>The hosts of those that do not.</summary>
    public List<Host> Joined { get; } = [];

    public IReadOnlyCollection<string> ConfiguredVoters => [.. Hosts.Select(host => host.Member)];

    public IEnumerable<Host> AllHosts => Hosts.Concat(Joined);

    /// <summary>A process that uses a member's name at an address that is not the member's, or null.</summary>
    public MemberProcess? Impostor { get; private set; }

    /// <summary>How long a connection is kept whose packets do not arrive, in microseconds.</summary>
    public long ConnectionPatience { get; }

    public int QuarantineMs => 1_000;

    /// <summary>The policy that the application brings, which may fail.</summary>
    public OwnPolicy OwnPolicy { get; }

    /// <summary>Whether nothing goes wrong any more.</summary>
    public bool IsHealed { get; set; }

    /// <summary>The election that processes started from now on do not register for, or null.</summary>
    public string? DroppedElection { get; set; }

    /// <summary>All living processes.</summary>
    public IEnumerable<MemberProcess> Processes
    {
        get
        {
            foreach (var host in AllHosts)
            {
                if (host.Process is { } process)
                {
                    yield return process;
                }
            }

            if (Impostor is { IsAlive: true } impostor)
            {
                yield return impostor;
            }
        }
    }

    public DateTimeOffset WallClock(Host host) => Start + host.Clock.Read(Agenda.Now) + host.WallClockError;

    public void StartProcess(Host host)
    {
        if (host.IsLost)
        {
            return;
        }

        host.IsOn = true;
        if (host.Process is null)
        {
            host.Lease = Settings.LeasesDiffer ? Settings.Lease * Random.Between(2, 4) / 2 : Settings.Lease;
            if (host is { IsJoined: true, CanVote: false } && Random.Chance(50))
            {
                // What is scaled up and down comes under ever new names.
                host.Member = $"j{host.Place}-{Agenda.Now}";
            }

            host.Process = new MemberProcess(this, host, Random.NextGuid());
            Trace.Line($"{host.Member}: process starts");
            host.Process.Log.CoordinatorChanged(null);
            host.Process.Log.Start();

            if (host.Unfit is not null)
            {
                host.Process.Post(now => host.Process.Session.SetFitness(host.Unfit, now));
            }
        }
    }

    /// <summary>Stores a later voter set and its initial log on a host, as the product's <c>VoterStore</c> does.</summary>
    public void CreateLog(Host host, FinalSnapshot snapshot, long raftTerm)
    {
        var voters = snapshot.Voters;
        if (!_later.TryGetValue(voters.Id, out var group))
        {
            _later.Add(voters.Id, group = RaftGroup.After(_raft, voters.Names));
        }

        host.Logs[voters.Generation] = group.Join(host.Place, snapshot.Index, snapshot.State.ToArray(), raftTerm);
        host.StoredVoters = voters;
    }

    /// <summary>What <c>Recovery</c> does in the product: the member of a stopped process goes on alone, with all that is on its disk.</summary>
    public void Recover(Host host)
    {
        var (state, log) = host.Raft!.Read();
        var next = new VoterList(
            state.Generation + 1, [new Voter(host.Member, NameTable.EndPointOf(host.Place))], new OperatorNote("ann", "the others are lost", $"{Random.NextGuid()}", "file"));
        var entry = new LogEntry(host.Member, WallClock(host), []) { Origin = $"{Random.NextGuid()}" };
        var recovered = VoterRules.Recover(state, next, ConfiguredVoters, host.Raft.Term, entry, TermFloor.Choose(state, entry.At));
        Trace.Line($"{host.Member}: goes on alone after entry {state.Index}");
        History.Recovered(host, recovered);
        _later.Add(next.Id, RaftGroup.After(_raft, next.Names, [.. log.Take((int)recovered.Index - 1), new RaftEntry(host.Raft.Term, null)]));
        CreateLog(host, new FinalSnapshot(next, recovered.Index, host.Raft.Term, CoreCodec.Encode(recovered)), host.Raft.Term);
    }

    /// <summary>A second process takes a member's name, elsewhere. It knows who coordinates, and nothing else.</summary>
    public void StartImpostor(string member, long duration)
    {
        if (Impostor is { IsAlive: true })
        {
            return;
        }

        var host = new Host(Settings.Members, member, new HostClock(5_000_000, 0), null) { Lease = Settings.Lease };
        var process = new MemberProcess(this, host, Random.NextGuid());
        host.Process = process;
        Impostor = process;
        Trace.Line($"{member}: a second process starts elsewhere");
        Inform(process);
        Agenda.After(duration, () => process.Die(silently: false));
    }

    public void Dial(MemberProcess from, string member)
    {
        var target = AllHosts.First(host => host.Member == member);
        if (Names.Find(from.Host.Place, target.Place) != target.Place)
        {
            Agenda.After(DialTimeout, () => from.Post(now => from.Session.ConnectFailed(member, now)));
            return;
        }

        Agenda.After(Network.Delay(from.Host.Place, target.Place), () =>
        {
            var server = target.Process;
            if (!Network.Reaches(from.Host.Place, target.Place) || !target.IsOn || server is { IsPaused: true })
            {
                Agenda.After(DialTimeout, () => from.Post(now => from.Session.ConnectFailed(member, now)));
                return;
            }

            var back = Network.Delay(target.Place, from.Host.Place);
            if (server is not { IsListening: true } || !from.IsAlive)
            {
                Agenda.After(back, () => from.Post(now => from.Session.ConnectFailed(member, now)));
                return;
            }

            Connect(from, server, member, back);
        });
    }

    /// <summary>Asks who answers as a member: at its configured address as that stands now, or where a process of it had answered.</summary>
    public void Probe(MemberProcess from, string member, string? endPoint, Action<ProbeResponse> answer)
    {
        var address = endPoint is null
            ? Names.Find(from.Host.Place, AllHosts.First(host => host.Member == member).Place)
            : NameTable.PlaceOf(endPoint);
        var place = Network.FindMachine(address);
        var silent = new ProbeResponse(false, null);
        if (place == NameTable.EmptyMachine)
        {
            // It is on, and nobody listens there.
            Coverage.Mark(address == place ? "probe refused by another machine" : "probe refused by the next owner of an address");
            Agenda.After(Network.Delay(from.Host.Place, from.Host.Place), () => answer(
                Network.HasAddress(from.Host.Place) ? new ProbeResponse(true, null) : silent));
            return;
        }

        var target = HostAt(place);
        Agenda.After(Network.Delay(from.Host.Place, target.Place), () =>
        {
            var process = target.Process;
            if (!Network.Reaches(from.Host.Place, target.Place) || !target.IsOn || process is { IsPaused: true })
            {
                Coverage.Mark("probe silent");
                Agenda.After(DialTimeout, () => answer(silent));
                return;
            }

            // Another member answers that it is not the one that is looked for, which proves nothing.
            var found = process is not { IsListening: true } ? new ProbeResponse(true, null)
                : target.Member == member ? new ProbeResponse(false, process.Id, NameTable.EndPointOf(address))
                : silent;
            Agenda.After(Network.Delay(target.Place, from.Host.Place), () =>
            {
                if (Network.Reaches(target.Place, from.Host.Place))
                {
                    Coverage.Mark(found.Refused ? "probe refused" : place != Settings.Members ? "probe answered" : "probe answered by a second process");
                    answer(found);
                }
                else
                {
                    Coverage.Mark("probe silent");
                    Agenda.After(DialTimeout, () => answer(silent));
                }
            });
        });
    }

    /// <summary>The machine at that place: a member's, or that of the second process.</summary>
    public Host HostAt(int place) =>
        place < Hosts.Count ? Hosts[place] : place > Hosts.Count ? Joined[place - Hosts.Count - 1] : Impostor!.Host;

    public MemberSettings SessionSettings(Host host, Guid process) => new()
    {
        Member = host.Member,
        Process = process,
        IsJoined = host.IsJoined,
        CanVote = host.CanVote,
        Registrations = host.Place == Settings.Witness
            ? []
            : [.. Enumerable.Range(1, Settings.Elections).Select(election => new Registration($"e{election}", PriorityOf(host), host.Policy ?? Settings.PolicyOf(election - 1)))
                .Where(registration => registration.Election != DroppedElection)],
        Labels = Settings.LabelsOf(host.Place),
        Timing = new Timing
        {
            Lease = host.Lease,
            ClockRateTolerance = Settings.ToleranceOf(host.Place),
            SafetyMargin = WorldSettings.SafetyMarginOf(host.Lease),
            RenewalInterval = WorldSettings.RenewalIntervalOf(host.Lease),
        },
        LeaseExpiryOnly = !Settings.ConfirmCrashes,
    };

    public CoordinatorSettings CoordinatorSettings(Host host) => new()
    {
        Self = host.Member,
        Members = host.IsJoined ? [] : [.. Enumerable.Range(0, Settings.Members).Select(WorldSettings.NameOf)],
        Timing = new Timing
        {
            Lease = host.Lease,
            ClockRateTolerance = Settings.ToleranceOf(host.Place),
            RenewalInterval = WorldSettings.RenewalIntervalOf(host.Lease),
            LowerElectionTimeout = 2 * Settings.HeartbeatInterval,
        },
        ConfirmCrashes = Settings.ConfirmCrashes && host.CanVote,
        HandOverTimeout = WorldSettings.HandOverTimeout,
        ResignationQuarantine = TimeSpan.FromMilliseconds(QuarantineMs),
    };

    private int PriorityOf(Host host) => host.Place < Settings.Members ? Settings.Priorities[host.Place] : host.IsJoined ? 1 : 9;

    private void Connect(MemberProcess from, MemberProcess server, string member, long back)
    {
        var (client, accepted) = (from.AddChannel(isDialled: true), server.AddChannel(isDialled: false));
        ChannelEnd.Join(client, accepted);
        Agenda.After(back, () =>
        {
            if (Network.Reaches(server.Host.Place, from.Host.Place))
            {
                from.Post(now => from.Session.Connected(member, client.Number, now));
                return;
            }

            Agenda.After(DialTimeout, () =>
            {
                client.Close();
                from.Post(now => from.Session.ConnectFailed(member, now));
            });
        });
    }

    private void Inform(MemberProcess impostor)
    {
        if (!impostor.IsAlive)
        {
            return;
        }

        RaftNode? leader = null;
        foreach (var node in _later.Values.Prepend(_raft).SelectMany(group => group.Nodes).Where(node => node.IsLeader))
        {
            leader = leader is null || node.Term > leader.Term ? node : leader;
        }

        impostor.Log.CoordinatorChanged(leader is null ? null : WorldSettings.NameOf(leader.Self));
        Agenda.After(100_000, () => Inform(impostor));
    }
}
