using System.Globalization;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>Which machine a member's name stands for, as each machine looks it up: its own, unless a record is wrong or has changed.</summary>
internal sealed class DnsTable(Scheduler scheduler)
{
    /// <summary>The place of a machine that is on, and runs no member.</summary>
    public const int EmptyMachine = -1;

    private readonly Dictionary<(int From, int Member), int> _moved = [];

    public static string EndPointOf(int hostId) => $"machine {hostId}";

    public static int HostIdOf(string endPoint) => int.Parse(endPoint["machine ".Length..], CultureInfo.InvariantCulture);

    public int Find(int from, int member) => _moved.GetValueOrDefault((from, member), member);

    /// <summary>For a while a member's name stands for another place on one machine.</summary>
    public void Move(int from, int member, int hostId, long duration)
    {
        _moved[(from, member)] = hostId;
        scheduler.After(duration, () => _moved.Remove((from, member)));
    }
}
