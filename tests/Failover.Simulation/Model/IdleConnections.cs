namespace Failover.Simulation.Model;

/// <summary>
/// The idle connections, by which a process detects that another has ended. They do not reveal a partition or a moved address.
/// </summary>
internal sealed class IdleConnections(World world)
{
    /// <summary>How long after the handshake the end of a connection is not yet evidence of a crash, in microseconds.</summary>
    private const long SettleTime = 500_000;
    private const long RetryDelay = 1_000_000;
    private const long Retransmission = 200_000;

    /// <summary>The requested connections. The value is null until one is established.</summary>
    private readonly Dictionary<(MemberProcess From, ProcessAddress To), MemberProcess?> _held = [];

    /// <summary>Opens a connection, and retries until it is released.</summary>
    public void Hold(MemberProcess from, ProcessAddress to)
    {
        _held[(from, to)] = null;
        Open(from, to);
    }

    public void Release(MemberProcess from, ProcessAddress to) => _held.Remove((from, to));

    /// <summary>A process has ended, and its kernel closes the connections to it.</summary>
    public void End(MemberProcess process)
    {
        foreach (var (from, to) in FindConnectionsTo(process))
        {
            SendReset(process.Host, from, to, 0);
        }
    }

    /// <summary>A middlebox closes the connections to a running process.</summary>
    public void Break(MemberProcess process)
    {
        foreach (var (from, to) in FindConnectionsTo(process))
        {
            world.Coverage.Mark("idle connection closed on the way");
            Lose(from, to);
        }
    }

    private (MemberProcess From, ProcessAddress To)[] FindConnectionsTo(MemberProcess process) =>
        [.. _held.Where(held => held.Value == process).Select(held => held.Key)];

    private void Open(MemberProcess from, ProcessAddress to)
    {
        if (!from.IsAlive || !_held.TryGetValue((from, to), out var held) || held is not null)
        {
            return;
        }

        var hostId = world.Network.FindMachine(DnsTable.HostIdOf(to.EndPoint));
        var there = hostId == DnsTable.EmptyMachine ? null : world.HostAt(hostId).Process;
        if (there?.Id != to.Process || there.IsPaused || !world.Network.Reaches(from.Host.Id, hostId)
            || !world.Network.Reaches(hostId, from.Host.Id))
        {
            world.Scheduler.After(RetryDelay, () => Open(from, to));
            return;
        }

        world.Scheduler.After(SettleTime, () =>
        {
            if (there.IsAlive && _held.ContainsKey((from, to)))
            {
                _held[(from, to)] = there;
                return;
            }

            Open(from, to);
        });
    }

    /// <summary>The reset is retransmitted for a while if it is lost.</summary>
    private void SendReset(Host host, MemberProcess from, ProcessAddress to, long waited)
    {
        if (!world.Network.Reaches(host.Id, from.Host.Id))
        {
            if (waited < world.ConnectionTimeout)
            {
                world.Scheduler.After(Retransmission, () => SendReset(host, from, to, waited + Retransmission));
            }

            return;
        }

        world.Scheduler.After(world.Network.Delay(host.Id, from.Host.Id), () => Lose(from, to));
    }

    private void Lose(MemberProcess from, ProcessAddress to)
    {
        if (_held.TryGetValue((from, to), out var held) && held is not null)
        {
            _held[(from, to)] = null;
            from.Pool.Run(() => from.Post(now => from.Coordinator.WatchEnded(to, now)));
            Open(from, to);
        }
    }
}
