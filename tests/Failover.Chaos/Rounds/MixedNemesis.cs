using Failover.Chaos.Checks;
using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Rounds;

/// <summary>Injects one fault from each of several groups into one cluster, for runs that are too short for a cluster per group.</summary>
internal sealed class MixedNemesis : INemesis, IOperationHistory
{
    private readonly Dictionary<FaultKind, INemesis> _parts = [];
    private int _begun;

    private MixedNemesis()
    {
    }

    public IReadOnlyList<FaultKind> Kinds => [.. _parts.Keys];

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _parts.Values.SelectMany(part => part.Events).ToDictionary();

    public IReadOnlyCollection<LeadershipOperation> Responses =>
        [.. _parts.Values.OfType<IOperationHistory>().SelectMany(part => part.Responses)];

    public static async Task<INemesis> CreateAsync(RoundSettings round, int size, Random random)
    {
        var mixed = new MixedNemesis();
        foreach (var group in (FaultGroup[])[round.Group, .. round.Also])
        {
            var part = await Nemeses.CreateAsync(round with { Group = group, Also = [] }, size, random);
            var kinds = part.Kinds.Except(mixed.Kinds).ToArray();
            mixed._parts.Add(kinds[random.Next(kinds.Length)], part);
        }

        return mixed;
    }

    public MemberPlace? Place(string name, string directory) => null;

    public bool HasMore(Arena arena) => _begun < _parts.Count;

    public Task InjectAsync(Arena arena, Injection injection)
    {
        _begun++;
        return _parts[injection.Fault.Kind].InjectAsync(arena, injection);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in _parts.Values)
        {
            await part.DisposeAsync();
        }
    }
}
