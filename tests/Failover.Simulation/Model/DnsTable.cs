using System.Globalization;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>The machine that a member's name resolves to on each machine: its own, unless a DNS record is wrong or has changed.</summary>
internal sealed class DnsTable(Scheduler scheduler)
{
    /// <summary>The id of a machine that is up, but runs no member.</summary>
    public const int EmptyMachine = -1;

    private readonly Dictionary<(int From, int Member), int> _moved = [];

    public static string EndPointOf(int hostId) => $"machine {hostId}";

    public static int HostIdOf(string endPoint) => int.Parse(endPoint["machine ".Length..], CultureInfo.InvariantCulture);

    public int Find(int from, int member) => _moved.GetValueOrDefault((from, member), member);

    /// <summary>Temporarily resolves a member's name to another host, on one machine.</summary>
    public void Move(int from, int member, int hostId, long duration)
    {
        _moved[(from, member)] = hostId;
        scheduler.After(duration, () => _moved.Remove((from, member)));
    }
}
