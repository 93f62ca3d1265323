using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Faults;

/// <summary>Injects the faults of a plan, and heals the cluster afterwards.</summary>
internal sealed class FaultInjector(World world, IReadOnlyList<Fault> plan)
{
    /// <summary>The time within which every member probes a process whose connection has ended, in microseconds.</summary>
    private const long ProbeTime = 1_000_000;

    private readonly OperatorModel _operators = new(world);

    public void Schedule()
    {
        foreach (var fault in plan)
        {
            world.Scheduler.At(fault.At, () => Inject(fault));
        }
    }

    /// <summary>Ends all lasting faults: operators undo their commands, applications resume, and every member runs.</summary>
    public void Heal()
    {
        world.Trace.Line($"FAULTS ARE OVER");
        world.IsHealed = true;
        foreach (var host in world.AllHosts)
        {
            host.Behaviour = AppBehaviour.Prompt;
            host.ApplyLag = 0;
            SetFitness(host, null);
            world.StartProcess(host);
            host.Process?.CrashAfterOutputs = null;
            host.Process?.RecoverApplication();
        }

        Supervise();
    }

    /// <summary>Restarts stopped members, undoes drains and pauses, and makes the decisions that wait for an operator.</summary>
    private void Supervise()
    {
        foreach (var host in world.AllHosts)
        {
            world.StartProcess(host);
        }

        _operators.UndoCommands();
        _operators.DecideOnVacancies();
        world.Scheduler.After(400_000, Supervise);
    }

    private void Inject(Fault fault)
    {
        world.Trace.Line($"FAULT {fault}");
        world.Coverage.Mark($"fault: {fault.Kind}");
        var host = fault.Kind >= FaultKind.StartInstance ? world.Joined[fault.Host] : HostOf(fault);
        switch (fault.Kind)
        {
            case FaultKind.CrashProcess:
                Crash(host, fault.Duration, silently: false);
                break;
            case FaultKind.PowerOff:
                Crash(host, fault.Duration, silently: true);
                break;
            case FaultKind.CrashAll:
                CrashAll(fault);
                break;
            case FaultKind.CrashAtStep when host.Process is { } process:
                process.CrashAfterOutputs = fault.Detail % 40;
                StartLater(host, fault.Duration);
                break;
            case FaultKind.PauseProcess when host.Process is { } process:
                process.Pause();
                world.Scheduler.After(fault.Duration, process.Resume);
                break;
            case FaultKind.Isolate or FaultKind.Partition or FaultKind.CutOneWay or FaultKind.Bridge or FaultKind.Ring:
                Cut(fault with { Host = host.Id });
                break;
            case FaultKind.LateThenSilent:
                BeLateThenSilent(fault, host);
                break;
            case FaultKind.BreakChannels:
                BreakConnections(fault, host);
                break;
            case FaultKind.SlowNetwork:
                world.Network.Slow((fault.Detail % 30) + 2, fault.Duration);
                break;
            case FaultKind.SlowApply:
                ApplySlowly(fault, host);
                break;
            case FaultKind.MoveName:
                MoveName(fault, host);
                break;
            case FaultKind.MoveNameToSecondProcess:
                world.StartImpostor(host.Member, fault.Duration);
                MoveName(world.Hosts, host, world.Impostor!.Host.Id, fault.Duration);
                break;
            case FaultKind.MoveAddress:
                MoveAddress(fault, host);
                break;
            case FaultKind.SetWallClock:
                host.WallClockError += TimeSpan.FromMinutes((fault.Detail - 500) * 10);
                break;
            case FaultKind.NewSettings:
                host = world.Hosts[fault.Host];
                host.Policy = WorldSettings.DrawPolicy(new Prng((ulong)fault.Detail));
                host.Process?.Shutdown();
                StartLater(host, fault.Duration + 500_000);
                break;
            case FaultKind.Starve:
                Starve(fault, host);
                break;
            case FaultKind.StartInstance:
                (host.IsLost, host.Policy) = (false, WorldSettings.DrawPolicy(new Prng((ulong)fault.Detail)));
                world.StartProcess(host);
                break;
            case FaultKind.RetireInstance:
                Retire(host, fault.Detail);
                break;
            default:
                InjectIntoApplication(fault, host);
                break;
        }
    }

    /// <summary>Four in ten faults hit the current leader, where they matter most.</summary>
    private Host HostOf(Fault fault) =>
        (fault.Detail % 10 < 4 || fault.Kind == FaultKind.LateThenSilent)
            && world.AllHosts.FirstOrDefault(host => host.Process?.Leaderships.IsHeld("e1", out _) == true) is { } leader
            ? leader
            : fault.Detail % 10 < 7 && world.Joined.Count > 0 && fault.Kind != FaultKind.MoveName
                ? world.Joined[fault.Detail % world.Joined.Count]
            : world.Hosts[fault.Host];

    private void InjectIntoApplication(Fault fault, Host host)
    {
        switch (fault.Kind)
        {
            case FaultKind.SlowApplication:
                Behave(host, AppBehaviour.Slow, fault.Duration);
                break;
            case FaultKind.HungApplication:
                Behave(host, AppBehaviour.Never, fault.Duration);
                break;
            case FaultKind.ThrowingApplication:
                Behave(host, AppBehaviour.Throwing, fault.Duration);
                break;
            case FaultKind.Unfit:
                SetFitness(host, $"unfit {fault.Id}");
                world.Scheduler.After(fault.Duration, () => SetFitness(host, null));
                break;
            case FaultKind.ListenerFails:
                host.Process?.FailListener();
                StartLater(host, fault.Duration);
                break;
            case FaultKind.Shutdown:
                host.Process?.Shutdown();
                StartLater(host, fault.Duration + 500_000);
                break;
            case FaultKind.SecondProcess:
                world.StartImpostor(host.Member, fault.Duration);
                break;
            case FaultKind.ConfirmLease:
                host.Process?.Post(now => host.Process.Session.Confirm(fault.Id, now));
                break;
            case FaultKind.ReportPosition:
                host.Process?.Post(_ => host.Process.Session.SetPosition("e1", fault.Detail));
                break;
            case FaultKind.Resign:
                Resign(host, fault.Detail);
                break;
            case FaultKind.Explain:
                host.Process?.Post(_ =>
                    host.Process.Session.Submit(new SessionMessage.Query($"q-{fault.Id}", "e1", host.Process.State.Index)));
                break;
            default:
                _operators.Command(fault);
                break;
        }
    }

    private void Crash(Host host, long duration, bool silently)
    {
        host.IsOn = !silently;
        host.Process?.Die(silently);
        StartLater(host, duration);
    }

    /// <summary>A spike in all members is staggered by up to a second.</summary>
    private void Starve(Fault fault, Host host)
    {
        var targets = (fault.Detail % 3) switch
        {
            0 => world.Processes.Where(process => process.Host == host),
            1 => world.Processes.Where(process => process.Coordinator.IsLeading),
            _ => world.Processes,
        };
        foreach (var process in targets.ToArray())
        {
            var delay = Math.Min(world.Random.Between(0, fault.Detail * 1_000L), fault.Duration);
            world.Scheduler.After(delay, () => process.Pool.Starve(fault.Duration - delay));
        }
    }

    private static void Retire(Host host, int detail)
    {
        host.IsLost = true;
        if (detail % 3 == 0)
        {
            host.Process?.Shutdown();
            return;
        }

        host.IsOn = detail % 3 == 1;
        host.Process?.Die(silently: !host.IsOn);
    }

    private void CrashAll(Fault fault)
    {
        foreach (var host in world.AllHosts)
        {
            Crash(host, (fault.Duration / 2) + (host.Id * (fault.Detail % 300) * 1_000L), silently: fault.Detail % 3 == 0);
        }
    }

    private void StartLater(Host host, long duration)
    {
        if (world.Scheduler.Now < FaultPlan.HealsAt)
        {
            world.Scheduler.After(duration, () => world.StartProcess(host));
        }
    }

    private void Cut(Fault fault)
    {
        // A ring consists of the configured voters.
        int[] hostIds = [.. (fault.Kind == FaultKind.Ring ? world.Hosts : world.AllHosts).Select(host => host.Id)];
        foreach (var from in hostIds)
        {
            foreach (var to in hostIds)
            {
                if (from != to && IsCut(fault, from, to, world.Hosts.Count))
                {
                    world.Network.Cut(from, to, fault.Duration);
                }
            }
        }
    }

    /// <summary>
    /// Delays the packets to a host by a short partition. They are the last that it receives, and its own have been lost for a while by
    /// then.
    /// </summary>
    private void BeLateThenSilent(Fault fault, Host host)
    {
        const long retransmission = 45_000;
        var lease = world.Settings.Lease.Ticks / 10;
        var late = lease * (20 + (fault.Detail % 25)) / 100;
        CutAll(host, inbound: true, 0, late);
        CutAll(host, inbound: false, late - (lease * 15 / 100), 3 * lease);
        CutAll(host, inbound: true, late + retransmission, 3 * lease);
    }

    private void MoveName(Fault fault, Host host)
    {
        var hostId = fault.Detail % 3 == 0 ? fault.Other : DnsTable.EmptyMachine;
        MoveName(world.Hosts.Where(from => fault.Detail % 2 == 0 || from.Id == fault.Other), host, hostId, fault.Duration);
    }

    private void MoveName(IEnumerable<Host> where, Host host, int hostId, long duration)
    {
        foreach (var from in where)
        {
            world.Dns.Move(from.Id, host.Id, hostId, duration);
        }

        // Only a new connection resolves the name again.
        host.Process?.BreakChannels();
    }

    /// <summary>Sometimes also breaks the idle connections, and then blocks all traffic for a while, like a restarting firewall.</summary>
    private void BreakConnections(Fault fault, Host host)
    {
        host.Process?.BreakChannels();
        if (fault.Detail % 4 == 3 && host.Process is { } connected && world.Network.HasAddress(host.Id))
        {
            host.ConnectionsBrokenAt = world.Scheduler.Now;
            world.IdleConnections.Break(connected);
            if (fault.Detail % 8 == 7)
            {
                Cut(fault with { Kind = FaultKind.Isolate, Host = host.Id });
            }
        }
    }

    /// <summary>Skipped right after a middlebox has closed the idle connections, because the guarantees exclude that combination.</summary>
    private void MoveAddress(Fault fault, Host host)
    {
        if (world.Scheduler.Now - host.ConnectionsBrokenAt < ProbeTime)
        {
            return;
        }

        var machine = DnsTable.EmptyMachine;
        if (fault.Detail % 3 == 0)
        {
            world.StartImpostor(host.Member, fault.Duration);
            machine = world.Impostor!.Host.Id;
        }

        world.Network.MoveAddress(host.Id, machine, fault.Duration);
        host.Process?.LoseAddress();
        world.Scheduler.After(fault.Duration, () => host.Process?.BreakChannels());
    }

    /// <summary>Delays applying entries on a host, sometimes while it resigns and reconnects.</summary>
    private void ApplySlowly(Fault fault, Host host)
    {
        host.ApplyLag = fault.Duration / 2;
        world.Scheduler.After(fault.Duration, () => host.ApplyLag = 0);
        if (fault.Detail % 2 == 0)
        {
            Resign(host, fault.Detail);
            world.Scheduler.After(fault.Duration / 4, () => host.Process?.BreakChannels());
        }
    }

    private void CutAll(Host host, bool inbound, long delay, long duration) => world.Scheduler.After(delay, () =>
    {
        foreach (var other in world.AllHosts.Where(other => other != host && world.Scheduler.Now < FaultPlan.HealsAt))
        {
            var (from, to) = inbound ? (other.Id, host.Id) : (host.Id, other.Id);
            world.Network.Cut(from, to, Math.Min(duration, FaultPlan.HealsAt - world.Scheduler.Now));
        }
    });

    private static bool IsCut(Fault fault, int from, int to, int hosts) => fault.Kind switch
    {
        FaultKind.Isolate => from == fault.Host || to == fault.Host,
        FaultKind.Partition => ((fault.Detail >> from) & 1) != ((fault.Detail >> to) & 1),
        FaultKind.Bridge => from != fault.Host && to != fault.Host && ((fault.Detail >> from) & 1) != ((fault.Detail >> to) & 1),
        FaultKind.Ring => Math.Abs(from - to) != 1 && Math.Abs(from - to) != hosts - 1,
        // One direction: to all, from all, or between two hosts.
        _ when fault.Detail % 4 == 0 => from == fault.Host,
        _ when fault.Detail % 4 == 1 => to == fault.Host,
        _ => from == fault.Host && to == fault.Other,
    };

    private void Behave(Host host, AppBehaviour behaviour, long duration)
    {
        host.Behaviour = behaviour;
        world.Scheduler.After(duration, () =>
        {
            if (host.Behaviour == behaviour)
            {
                host.Behaviour = AppBehaviour.Prompt;
                host.Process?.RecoverApplication();
            }
        });
    }

    private void SetFitness(Host host, string? unfit)
    {
        host.Unfit = unfit;
        host.Process?.Post(now => host.Process.Session.SetFitness(host.Unfit, now));
    }

    private void Resign(Host host, int detail)
    {
        if (host.Process is not { } process)
        {
            return;
        }

        foreach (var (election, term) in process.Leaderships.Terms.ToArray())
        {
            world.Coverage.Mark("resigned");
            process.Post(_ =>
                process.Session.Resign(election, term, VacancyCause.Resigned, "asked to", detail % 2 == 0 ? 0 : world.QuarantineMs));
        }
    }
}
