using System.Buffers;
using Failover.Membership;
using Failover.Serialization;
using Failover.Simulation.Checks;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>A simulated cluster: hosts, clocks, network, Raft and processes. One seed determines everything in it.</summary>
internal sealed class World
{
    private const long ConnectTimeout = 500_000;
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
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
        Raft = new RaftGroup(settings.Members)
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
            Hosts.Add(new Host(hostId, WorldSettings.NameOf(hostId), clock, Raft[hostId]) { Lease = settings.Lease, CanVote = true });
        }

        for (var hostId = settings.Members + 1; hostId <= settings.Members + settings.Joined; hostId++)
        {
            var clock = new HostClock(Random.Between(1_000_000, 1_000_000_000), Random.Between(-9_900, 9_900));
            var name = settings.ChangesVoters ? WorldSettings.NameOf(hostId) : $"j{hostId}";
            Joined.Add(new Host(hostId, name, clock, null)
            {
                Lease = settings.Lease,
                StartsAsNonVoter = true,
                CanVote = settings.ChangesVoters,
            });
            Joined[^1].IsLost = settings.StartsFirst && Joined.Count > settings.Joined / 2;
        }
    }

    public WorldSettings Settings { get; }

    public Scheduler Scheduler { get; } = new();

    /// <summary>Decides what the fault plan does not: delays, timeouts and ids.</summary>
    public Prng Random { get; }

    public Coverage Coverage { get; }

    public Trace Trace { get; }

    public Network Network { get; }

    /// <summary>Resolves member names to machines.</summary>
    public DnsTable Dns { get; }

    /// <summary>The connections by which processes detect crashes.</summary>
    public IdleConnections IdleConnections { get; }

    public History History { get; }

    /// <summary>The hosts of the configured voters, by id.</summary>
    public List<Host> Hosts { get; } = [];

    /// <summary>The hosts of the members that are configured with <c>Join</c>.</summary>
    public List<Host> Joined { get; } = [];

    public IReadOnlyCollection<string> ConfiguredVoters => [.. Hosts.Select(host => host.Member)];

    public IEnumerable<Host> AllHosts => Hosts.Concat(Joined);

    /// <summary>A process that uses a member's name at another address, or null.</summary>
    public MemberProcess? Impostor { get; private set; }

    /// <summary>How long a connection survives while its packets are lost, in microseconds.</summary>
    public long ConnectionTimeout { get; }

    public int QuarantineMs => 1_000;

    /// <summary>The application's custom policy, which may fail.</summary>
    public CustomPolicy CustomPolicy { get; }

    /// <summary>Whether the faults have ended.</summary>
    public bool IsHealed { get; set; }

    /// <summary>The Raft nodes of the first voter set.</summary>
    public RaftGroup Raft { get; }

    /// <summary>The election that processes started from now on do not register for, or null.</summary>
    public string? DroppedElection { get; set; }

    /// <summary>All running processes.</summary>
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
            if (host is { StartsAsNonVoter: true, CanVote: false } && Random.Chance(50))
            {
                // Autoscaled instances get a new name each time.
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
            _later.Add(voters.Id, group = RaftGroup.After(Raft, voters.Names));
        }

        host.Logs[voters.Generation] = group.Join(host.Id, snapshot.Index, snapshot.State.ToArray(), raftTerm);
        host.StoredVoters = voters;
    }

    /// <summary>Makes a stopped member the only voter, with everything on its disk, as the product's <c>Recovery</c> does.</summary>
    public void Recover(Host host)
    {
        var (state, log) = host.Raft!.Read();
        var next = new VoterList(
            state.Generation + 1,
            [new Voter(host.Member, DnsTable.EndPointOf(host.Id))],
            new OperatorNote("ann", "the others are lost", $"{Random.NextGuid()}", "file"));
        var entry = new LogEntry(host.Member, WallClock(host), []) { Origin = $"{Random.NextGuid()}" };
        var recovered = VoterRules.Recover(state, next, ConfiguredVoters, host.Raft.Term, entry, TermFloor.Choose(state, entry.At));
        Trace.Line($"{host.Member}: is recovered after entry {state.Index}");
        History.Recovered(host, recovered);
        _later.Add(
            next.Id, RaftGroup.After(Raft, next.Names, [.. log.Take((int)recovered.Index - 1), new RaftEntry(host.Raft.Term, null)]));
        CreateLog(host, new FinalSnapshot(next, recovered.Index, host.Raft.Term, new(CoreCodec.Encode(recovered))), host.Raft.Term);
    }

    /// <summary>Starts a second process with a member's name on another machine. It knows only the coordinator.</summary>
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
            if (!Network.Reaches(from.Host.Id, target.Id) || !target.IsOn || server is { IsPaused: true } or { Pool.IsStarved: true })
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

    /// <summary>Probes a member: at its configured name as that resolves now, or at the address where its process last responded.</summary>
    public void Probe(MemberProcess from, string member, string? endPoint, Action<ProbeResponse> respond)
    {
        if (from.Pool.IsStarved)
        {
            from.Pool.Run(() => Probe(from, member, endPoint, respond));
            return;
        }

        var address = endPoint is null
            ? Dns.Find(from.Host.Id, AllHosts.First(host => host.Member == member).Id)
            : DnsTable.HostIdOf(endPoint);
        var hostId = Network.FindMachine(address);
        var silent = new ProbeResponse(false, null);
        if (hostId == DnsTable.EmptyMachine)
        {
            // The machine is up, but nothing listens.
            Coverage.Mark(address == hostId ? "probe refused by another machine" : "probe refused by the next owner of an address");
            Scheduler.After(Network.Delay(from.Host.Id, from.Host.Id), () => respond(
                Network.HasAddress(from.Host.Id) ? new ProbeResponse(true, null) : silent));
            return;
        }

        var target = HostAt(hostId);
        Scheduler.After(Network.Delay(from.Host.Id, target.Id), () =>
        {
            var process = target.Process;
            if (!Network.Reaches(from.Host.Id, target.Id) || !target.IsOn || process is { IsPaused: true } or { Pool.IsStarved: true })
            {
                Coverage.Mark("probe silent");
                Scheduler.After(ConnectTimeout, () => respond(silent));
                return;
            }

            // A response from another member proves nothing.
            var found = process is not { IsListening: true } ? new ProbeResponse(true, null)
                : target.Member == member ? new ProbeResponse(false, process.Id, DnsTable.EndPointOf(address))
                : silent;
            Scheduler.After(Network.Delay(target.Id, from.Host.Id), () =>
            {
                if (Network.Reaches(target.Id, from.Host.Id))
                {
                    Coverage.Mark(found.Refused ? "probe refused" : hostId != Settings.Members ? "probe answered"
                        : "probe answered by a second process");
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

    /// <summary>Returns a member's host, or that of the impostor.</summary>
    public Host HostAt(int hostId) =>
        hostId < Hosts.Count ? Hosts[hostId] : hostId > Hosts.Count ? Joined[hostId - Hosts.Count - 1] : Impostor!.Host;

    public MemberSettings SessionSettings(Host host, Guid process) => new()
    {
        Member = host.Member,
        Process = process,
        StartsAsNonVoter = host.StartsAsNonVoter,
        CanVote = host.CanVote,
        ManyLeaderships = Settings.CommandsPerEntry,
        MaxCandidaciesInFlight = Settings.CandidaciesInFlight,
        Registrations = Settings.IsWitness(host.Id)
            ? []
            : [.. Enumerable.Range(1, Settings.Elections)
                .Select(election => new Registration($"e{election}", PriorityOf(host), host.Policy ?? Settings.PolicyOf(election - 1)))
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
        Members = host.StartsAsNonVoter ? [] : [.. Enumerable.Range(0, Settings.Members).Select(WorldSettings.NameOf)],
        Timing = new Timing
        {
            Lease = host.Lease,
            ClockRateTolerance = Settings.ToleranceOf(host.Id),
            RenewalInterval = WorldSettings.RenewalIntervalOf(host.Lease),
            LowerElectionTimeout = 2 * Settings.HeartbeatInterval,
        },
        ConfirmCrashes = Settings.ConfirmCrashes && host.CanVote,
        HandOverTimeout = WorldSettings.HandOverTimeout,
        OrphanDelay = WorldSettings.OrphanDelay,
        ResignationQuarantine = TimeSpan.FromMilliseconds(QuarantineMs),
    };

    private int PriorityOf(Host host) => host.Id < Settings.Members ? Settings.Priorities[host.Id] : host.StartsAsNonVoter ? 1 : 9;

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
        foreach (var node in _later.Values.Prepend(Raft).SelectMany(group => group.Nodes).Where(node => node.IsLeader))
        {
            leader = leader is null || node.Term > leader.Term ? node : leader;
        }

        impostor.Log.CoordinatorChanged(leader is null ? null : WorldSettings.NameOf(leader.Self));
        Scheduler.After(100_000, () => ReportCoordinatorTo(impostor));
    }
}
