using Failover.Chaos.Checks;
using Failover.Chaos.Plans;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>A fault being injected, and its results.</summary>
internal sealed class Injection(Fault fault)
{
    public Fault Fault { get; } = fault;

    /// <summary>When the fault began, on the <see cref="BootClock"/>.</summary>
    public long AtNanoseconds { get; private set; } = BootClock.NowNanoseconds;

    /// <summary>When the fault was healed and all members were restarted.</summary>
    public long HealedNanoseconds { get; private set; }

    /// <summary>When all members agreed on an active leader again.</summary>
    public long SettledNanoseconds { get; private set; }

    /// <summary>Whether the fault may end a leadership. If not, a new leader counts as a false failover.</summary>
    public bool MayEndLeadership { get; set; } = true;

    /// <summary>The members whose leadership the fault may end. Operators may have made one of them the leader in the meantime.</summary>
    public IReadOnlyCollection<string> Victims { get; set; } = [];

    public string Detail { get; set; } = "";

    /// <summary>A fault-specific result that is printed after the effect on the leadership, or null.</summary>
    public string? Remark { get; set; }

    /// <summary>Whether no member reached the step at which the fault was to occur. Such a fault does not count as injected.</summary>
    public bool IsMissed { get; set; }

    /// <summary>The violations that fault-specific checks found.</summary>
    public List<string> Violations { get; } = [];

    /// <summary>The number of fault-specific checks.</summary>
    public int Checks { get; private set; }

    public FaultWindow Window =>
        new(Fault.Kind, AtNanoseconds, HealedNanoseconds, SettledNanoseconds, MayEndLeadership) { Victims = Victims };

    /// <summary>Marks the start of the fault.</summary>
    public void Begin(string detail)
    {
        Detail = detail;
        AtNanoseconds = BootClock.NowNanoseconds;
    }

    public void Healed() => HealedNanoseconds = BootClock.NowNanoseconds;

    public void Settled() => SettledNanoseconds = BootClock.NowNanoseconds;

    /// <summary>Records a fault-specific check.</summary>
    public void Check(bool holds, string otherwise)
    {
        Checks++;
        if (!holds)
        {
            Violations.Add($"{Fault.Kind}, {Detail}: {otherwise}");
        }
    }
}
