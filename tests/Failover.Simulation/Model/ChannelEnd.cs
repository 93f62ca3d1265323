namespace Failover.Simulation.Model;

/// <summary>One side of a session channel.</summary>
internal sealed class ChannelEnd(MemberProcess process, int number, bool isClient)
{
    private readonly Queue<(long Due, SessionMessage? Message)> _incoming = [];

    public MemberProcess Process { get; } = process;

    /// <summary>The channel's number in its process.</summary>
    public int Number { get; } = number;

    /// <summary>Whether this is the member's side, which opened the channel.</summary>
    public bool IsClient { get; } = isClient;

    public ChannelEnd Other { get; private set; } = null!;

    /// <summary>Whether this side still accepts messages.</summary>
    public bool IsOpen { get; private set; } = true;

    private World World => Process.World;

    public static void Join(ChannelEnd client, ChannelEnd server) => (client.Other, server.Other) = (server, client);

    public void Send(SessionMessage message)
    {
        if (IsOpen)
        {
            Other.Enqueue(message);
        }
    }

    /// <summary>Closes this side. The other side is notified when a packet reaches it.</summary>
    public void Close()
    {
        if (IsOpen)
        {
            IsOpen = false;
            Other.Enqueue(null);
        }
    }

    /// <summary>This side's host has lost power. The other side notices after a timeout.</summary>
    public void Vanish()
    {
        IsOpen = false;
        World.Scheduler.After(2 * World.ConnectionTimeout, Other.Break);
    }

    /// <summary>Breaks the connection, and notifies this side.</summary>
    public void Break()
    {
        if (IsOpen)
        {
            IsOpen = false;
            Process.ChannelClosed(this);
        }
    }

    private void Enqueue(SessionMessage? message)
    {
        if (!IsOpen)
        {
            return;
        }

        var due = World.Scheduler.Now + World.Network.Delay(Other.Process.Host.Id, Process.Host.Id);
        var first = _incoming.Count == 0;
        _incoming.Enqueue((due, message));
        if (first)
        {
            World.Scheduler.At(due, () => Deliver(0));
        }
    }

    /// <summary>Delivers in order. During a partition, packets are retransmitted until the connection times out.</summary>
    private void Deliver(long waited)
    {
        while (IsOpen && _incoming.TryPeek(out var next))
        {
            if (next.Due > World.Scheduler.Now)
            {
                World.Scheduler.At(next.Due, () => Deliver(0));
                return;
            }

            if (!World.Network.Reaches(Other.Process.Host.Id, Process.Host.Id))
            {
                Retransmit(waited);
                return;
            }

            _incoming.Dequeue();
            if (next.Message is null)
            {
                Break();
            }
            else
            {
                Process.Received(this, next.Message);
            }
        }
    }

    private void Retransmit(long waited)
    {
        const long again = 40_000;
        if (waited >= World.ConnectionTimeout)
        {
            World.Coverage.Mark("channel given up behind a cut");
            Break();
            Other.Break();
            return;
        }

        World.Scheduler.After(again, () => Deliver(waited + again));
    }
}
