using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>Who reaches whom, one way at a time, and how long it takes.</summary>
internal sealed class Network(Scheduler scheduler, Prng random, int hosts, long maxDelay)
{
    private const long MinDelay = 50;
    private readonly int[] _cuts = new int[hosts * hosts];
    private readonly Dictionary<int, int> _movedAddresses = [];
    private int _slowness = 1;

    /// <summary>Cuts one way; cuts add up, and each ends for itself.</summary>
    public void Cut(int from, int to, long duration)
    {
        _cuts[(from * hosts) + to]++;
        scheduler.After(duration, () => _cuts[(from * hosts) + to]--);
    }

    /// <summary>Cuts one way until <see cref="Mend()"/>.</summary>
    public void Cut(int from, int to) => _cuts[(from * hosts) + to] = 1;

    /// <summary>Ends a cut one way, however often it was cut.</summary>
    public void Heal(int from, int to) => _cuts[(from * hosts) + to] = 0;

    public void Heal() => Array.Clear(_cuts);

    public void Slow(int factor, long duration)
    {
        _slowness *= factor;
        scheduler.After(duration, () => _slowness /= factor);
    }

    /// <summary>For a while another machine has the address of a host, which then sends nothing and is sent nothing.</summary>
    public void MoveAddress(int host, int machine, long duration)
    {
        _movedAddresses[host] = machine;
        scheduler.After(duration, () => _movedAddresses.Remove(host));
    }

    /// <summary>Which machine has the address of a host now.</summary>
    public int FindMachine(int host) => _movedAddresses.GetValueOrDefault(host, host);

    public bool HasAddress(int host) => !_movedAddresses.ContainsKey(host);

    public bool Reaches(int from, int to) => from == to || (_cuts[(from * hosts) + to] == 0 && HasAddress(from) && HasAddress(to));

    public long Delay(int from, int to) => from == to ? 1 : random.Between(MinDelay, maxDelay) * _slowness;
}
