namespace Failover.Simulation.Model;

/// <summary>
/// The connections on which nothing is sent. A process learns by them that another has ended, and nothing else: not that it was cut off, nor
/// that its address has moved.
/// </summary>
internal sealed class IdleConnections(World world)
{
    /// <summary>How long after its greeting the end of a connection says nothing yet, in microseconds.</summary>
    private const long SettleTime = 500_000;
    private const long RetryDelay = 1_000_000;
    private const long Retransmission = 200_000;

    /// <summary>Who holds one to whom. Null while it does not exist.</summary>
    private readonly Dictionary<(MemberProcess From, ProcessAddress To), MemberProcess?> _held = [];

    /// <summary>Opens a connection, again and again if need be, until it is released.</summary>
    public void Hold(MemberProcess from, ProcessAddress to)
    {
        _held[(from, to)] = null;
        Open(from, to);
    }

    public void Release(MemberProcess from, ProcessAddress to) => _held.Remove((from, to));

    /// <summary>A process has ended, and its machine tells those who hold a connection to it.</summary>
    public void End(MemberProcess process)
    {
        foreach (var (from, to) in FindConnectionsTo(process))
        {
            SendReset(process.Host, from, to, 0);
        }
    }

    /// <summary>Something in between closes the connections to a process that lives.</summary>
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
        if (there?.Id != to.Process || there.IsPaused || !world.Network.Reaches(from.Host.Id, hostId) || !world.Network.Reaches(hostId, from.Host.Id))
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

    /// <summary>The news is sent again for a while where it does not get through.</summary>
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
            from.Post(now => from.Coordinator.WatchEnded(to, now));
            Open(from, to);
        }
    }
}
