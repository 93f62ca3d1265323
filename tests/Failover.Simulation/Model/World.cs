using Failover.Membership;
using Failover.Serialization;
using Failover.Simulation.Checks;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>A whole simulated cluster: hosts, clocks, network, Raft, processes; one seed decides everything in it.</summary>
internal sealed class World
{
    private const long ConnectTimeout = 500_000;
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly RaftGroup _raft;
    private readonly Dictionary<string, RaftGroup> _later = [];

    public World(WorldSettings settings, ulong seed, Coverage coverage, bool trace)
    {
        Settings = settings;
        Random = new Prng(seed);
        Coverage = coverage;
        Trace = new Trace(Scheduler, trace);
        Network = new Network(Scheduler, Random, settings.Members + 1 + settings.Joined, settings.MaxDelay);
        Dns = new DnsTable(Scheduler);
        IdleConnections = new IdleConnections(this);
        History = new History(this);
        CustomPolicy = new CustomPolicy(this);
        ConnectionTimeout = Random.Between(400_000, 8_000_000);
        _raft = new RaftGroup(settings.Members)
        {
            Scheduler = Scheduler,
            Random = Random,
            Network = Network,
            Coverage = coverage,
            Trace = Trace,
            LeaderNoticesLostQuorum = settings.LeaderNoticesLostQuorum,
            UsesPreVote = settings.UsesPreVote,
            MaxEntriesPerRequest = settings.SendsInParts ? 1 : int.MaxValue,
        };
        for (var hostId = 0; hostId < settings.Members; hostId++)
        {
            var clock = new HostClock(Random.Between(1_000_000, 1_000_000_000), settings.ClockRates[hostId]);
            Hosts.Add(new Host(hostId, WorldSettings.NameOf(hostId), clock, _raft[hostId]) { Lease = settings.Lease, CanVote = true });
        }

        for (var hostId = settings.Members + 1; hostId <= settings.Members + settings.Joined; hostId++)
        {
            var clock = new HostClock(Random.Between(1_000_000, 1_000_000_000), Random.Between(-9_900, 9_900));
            var name = settings.ChangesVoters ? WorldSettings.NameOf(hostId) : $"j{hostId}";
            Joined.Add(new Host(hostId, name, clock, null) { Lease = settings.Lease, IsJoined = true, CanVote = settings.ChangesVoters });
        }
    }

    public WorldSettings Settings { get; }

    public Scheduler Scheduler { get; } = new();

    /// <summary>Decides what the plan of faults does not: delays, time-outs, ids.</summary>
    public Prng Random { get; }

    public Coverage Coverage { get; }

    public Trace Trace { get; }

    public Network Network { get; }

    /// <summary>Which machines the members' names stand for.</summary>
    public DnsTable Dns { get; }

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
    public long ConnectionTimeout { get; }

    public int QuarantineMs => 1_000;

    /// <summary>The policy that the application brings, which may fail.</summary>
    public CustomPolicy CustomPolicy { get; }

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

    public DateTimeOffset WallClock(Host host) => Start + host.Clock.Read(Scheduler.Now) + host.WallClockError;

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
                host.Member = $"j{host.Id}-{Scheduler.Now}";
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

        host.Logs[voters.Generation] = group.Join(host.Id, snapshot.Index, snapshot.State.ToArray(), raftTerm);
        host.StoredVoters = voters;
    }

    /// <summary>What <c>Recovery</c> does in the product: the member of a stopped process goes on alone, with all that is on its disk.</summary>
    public void Recover(Host host)
    {
        var (state, log) = host.Raft!.Read();
        var next = new VoterList(
            state.Generation + 1, [new Voter(host.Member, DnsTable.EndPointOf(host.Id))], new OperatorNote("ann", "the others are lost", $"{Random.NextGuid()}", "file"));
        var entry = new LogEntry(host.Member, WallClock(host), []) { Origin = $"{Random.NextGuid()}" };
        var recovered = VoterRules.Recover(state, next, ConfiguredVoters, host.Raft.Term, entry, TermFloor.Choose(state, entry.At));
        Trace.Line($"{host.Member}: is recovered after entry {state.Index}");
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
        ReportCoordinatorTo(process);
        Scheduler.After(duration, () => process.Die(silently: false));
    }

    public void Connect(MemberProcess from, string member)
    {
        var target = AllHosts.First(host => host.Member == member);
        if (Dns.Find(from.Host.Id, target.Id) != target.Id)
        {
            Scheduler.After(ConnectTimeout, () => from.Post(now => from.Session.ConnectFailed(member, now)));
            return;
        }

        Scheduler.After(Network.Delay(from.Host.Id, target.Id), () =>
        {
            var server = target.Process;
            if (!Network.Reaches(from.Host.Id, target.Id) || !target.IsOn || server is { IsPaused: true })
            {
                Scheduler.After(ConnectTimeout, () => from.Post(now => from.Session.ConnectFailed(member, now)));
                return;
            }

            var back = Network.Delay(target.Id, from.Host.Id);
            if (server is not { IsListening: true } || !from.IsAlive)
            {
                Scheduler.After(back, () => from.Post(now => from.Session.ConnectFailed(member, now)));
                return;
            }

            Accept(from, server, member, back);
        });
    }

    /// <summary>Asks who answers as a member: at its configured address as that stands now, or where a process of it had answered.</summary>
    public void Probe(MemberProcess from, string member, string? endPoint, Action<ProbeResponse> respond)
    {
        var address = endPoint is null
            ? Dns.Find(from.Host.Id, AllHosts.First(host => host.Member == member).Id)
            : DnsTable.HostIdOf(endPoint);
        var hostId = Network.FindMachine(address);
        var silent = new ProbeResponse(false, null);
        if (hostId == DnsTable.EmptyMachine)
        {
            // It is on, and nobody listens there.
            Coverage.Mark(address == hostId ? "probe refused by another machine" : "probe refused by the next owner of an address");
            Scheduler.After(Network.Delay(from.Host.Id, from.Host.Id), () => respond(
                Network.HasAddress(from.Host.Id) ? new ProbeResponse(true, null) : silent));
            return;
        }

        var target = HostAt(hostId);
        Scheduler.After(Network.Delay(from.Host.Id, target.Id), () =>
        {
            var process = target.Process;
            if (!Network.Reaches(from.Host.Id, target.Id) || !target.IsOn || process is { IsPaused: true })
            {
                Coverage.Mark("probe silent");
                Scheduler.After(ConnectTimeout, () => respond(silent));
                return;
            }

            // Another member answers that it is not the one that is looked for, which proves nothing.
            var found = process is not { IsListening: true } ? new ProbeResponse(true, null)
                : target.Member == member ? new ProbeResponse(false, process.Id, DnsTable.EndPointOf(address))
                : silent;
            Scheduler.After(Network.Delay(target.Id, from.Host.Id), () =>
            {
                if (Network.Reaches(target.Id, from.Host.Id))
                {
                    Coverage.Mark(found.Refused ? "probe refused" : hostId != Settings.Members ? "probe answered" : "probe answered by a second process");
                    respond(found);
                }
                else
                {
                    Coverage.Mark("probe silent");
                    Scheduler.After(ConnectTimeout, () => respond(silent));
                }
            });
        });
    }

    /// <summary>The machine at that place: a member's, or that of the second process.</summary>
    public Host HostAt(int hostId) =>
        hostId < Hosts.Count ? Hosts[hostId] : hostId > Hosts.Count ? Joined[hostId - Hosts.Count - 1] : Impostor!.Host;

    public MemberSettings SessionSettings(Host host, Guid process) => new()
    {
        Member = host.Member,
        Process = process,
        IsJoined = host.IsJoined,
        CanVote = host.CanVote,
        Registrations = host.Id == Settings.Witness
            ? []
            : [.. Enumerable.Range(1, Settings.Elections).Select(election => new Registration($"e{election}", PriorityOf(host), host.Policy ?? Settings.PolicyOf(election - 1)))
                .Where(registration => registration.Election != DroppedElection)],
        Labels = Settings.LabelsOf(host.Id),
        Timing = new Timing
        {
            Lease = host.Lease,
            ClockRateTolerance = Settings.ToleranceOf(host.Id),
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
            ClockRateTolerance = Settings.ToleranceOf(host.Id),
            RenewalInterval = WorldSettings.RenewalIntervalOf(host.Lease),
            LowerElectionTimeout = 2 * Settings.HeartbeatInterval,
        },
        ConfirmCrashes = Settings.ConfirmCrashes && host.CanVote,
        HandOverTimeout = WorldSettings.HandOverTimeout,
        ResignationQuarantine = TimeSpan.FromMilliseconds(QuarantineMs),
    };

    private int PriorityOf(Host host) => host.Id < Settings.Members ? Settings.Priorities[host.Id] : host.IsJoined ? 1 : 9;

    private void Accept(MemberProcess from, MemberProcess server, string member, long back)
    {
        var (client, accepted) = (from.AddChannel(isClient: true), server.AddChannel(isClient: false));
        ChannelEnd.Join(client, accepted);
        Scheduler.After(back, () =>
        {
            if (Network.Reaches(server.Host.Id, from.Host.Id))
            {
                from.Post(now => from.Session.Connected(member, client.Number, now));
                return;
            }

            Scheduler.After(ConnectTimeout, () =>
            {
                client.Close();
                from.Post(now => from.Session.ConnectFailed(member, now));
            });
        });
    }

    private void ReportCoordinatorTo(MemberProcess impostor)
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
        Scheduler.After(100_000, () => ReportCoordinatorTo(impostor));
    }
}
