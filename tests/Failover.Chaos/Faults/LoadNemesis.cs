using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>Loads the machine's CPUs without injecting any other fault, so every failover is a false one.</summary>
internal sealed class LoadNemesis(TimeSpan maxLength) : INemesis
{
    private const double Share = 0.8;
    private const double Tolerance = 0.05;

    /// <summary>The load lasts longer than other faults, because only its duration matters.</summary>
    private const int Times = 5;

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Load);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        var wanted = injection.Fault.Length * Times;
        var length = wanted < maxLength ? wanted : maxLength;
        injection.Begin("");
        injection.MayEndLeadership = false;
        await using var load = new MachineLoad(Share);
        await arena.PassAsync(length);
        var share = load.Share;
        injection.Detail = FormattableString.Invariant($"{share * 100:F0} % busy for {length.TotalSeconds:F1} s");
        var word = share > Share + Tolerance ? "busier" : share < Share - Tolerance ? "less busy" : $"{Share * 100:F0} % busy";
        var name = $"busy machine: {word}, ms";
        _events[name] = _events.GetValueOrDefault(name) + (long)length.TotalMilliseconds;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
