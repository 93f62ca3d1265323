using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using TaskDispatch.Cluster;

namespace Failover.Chaos.Faults;

/// <summary>Injects the faults of one group, one at a time. Each round has its own instance.</summary>
internal interface INemesis : IAsyncDisposable
{
    /// <summary>The faults that are available on this machine.</summary>
    IReadOnlyList<FaultKind> Kinds { get; }

    /// <summary>The member settings that the faults require.</summary>
    IReadOnlyList<string> Settings { get; }

    /// <summary>Event counts, by name.</summary>
    IReadOnlyDictionary<string, long> Events { get; }

    /// <summary>Returns the environment that a member requires, or null for the default.</summary>
    MemberPlace? Place(string name, string directory);

    /// <summary>Whether required faults remain, which a round of the whole group injects even after its time is up.</summary>
    bool HasMore(Arena arena) => false;

    /// <summary>Injects a fault, waits, and heals it. Restarts members that exited.</summary>
    Task InjectAsync(Arena arena, Injection injection);
}
