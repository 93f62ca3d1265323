using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>The reachability and the latency between hosts, in each direction.</summary>
internal sealed class Network(Scheduler scheduler, Prng random, int hosts, long maxDelay)
{
    private const long MinDelay = 50;
    private readonly int[] _cuts = new int[hosts * hosts];
    private readonly Dictionary<int, int> _movedAddresses = [];
    private int _slowness = 1;

    /// <summary>Blocks one direction for a time. Overlapping cuts end independently.</summary>
    public void Cut(int from, int to, long duration)
    {
        _cuts[(from * hosts) + to]++;
        scheduler.After(duration, () => _cuts[(from * hosts) + to]--);
    }

    /// <summary>Blocks one direction until <see cref="Heal()"/>.</summary>
    public void Cut(int from, int to) => _cuts[(from * hosts) + to] = 1;

    /// <summary>Ends all cuts in one direction.</summary>
    public void Heal(int from, int to) => _cuts[(from * hosts) + to] = 0;

    public void Heal() => Array.Clear(_cuts);

    public void Slow(int factor, long duration)
    {
        _slowness *= factor;
        scheduler.After(duration, () => _slowness /= factor);
    }

    /// <summary>Temporarily gives a host's address to another machine. The host then neither sends nor receives.</summary>
    public void MoveAddress(int host, int machine, long duration)
    {
        _movedAddresses[host] = machine;
        scheduler.After(duration, () => _movedAddresses.Remove(host));
    }

    /// <summary>Returns the machine that currently has a host's address.</summary>
    public int FindMachine(int host) => _movedAddresses.GetValueOrDefault(host, host);

    public bool HasAddress(int host) => !_movedAddresses.ContainsKey(host);

    public bool Reaches(int from, int to) => from == to || (_cuts[(from * hosts) + to] == 0 && HasAddress(from) && HasAddress(to));

    public long Delay(int from, int to) => from == to ? 1 : random.Between(MinDelay, maxDelay) * _slowness;
}
