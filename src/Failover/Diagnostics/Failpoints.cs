using Failover.Elections;

namespace Failover.Diagnostics;

/// <summary>
/// Hooks with which the chaos tests crash or stall a real member. Only a process's startup hook can set them; in any other process a step
/// costs one null check. See <c>docs/design/verification.md</c>.
/// </summary>
internal static class Failpoints
{
    /// <summary>Called on the thread that reaches a step, before it continues. Null outside tests.</summary>
    public static Action<Failpoint>? Reached { get; set; }

    /// <summary>Called with the commands of an entry that is about to be proposed. Null outside tests.</summary>
    public static Action<IReadOnlyList<Command>>? Proposing { get; set; }

    /// <summary>Overrides the number of entries between snapshots in tests; null for the default.</summary>
    public static int? EntriesPerSnapshot { get; set; }

    /// <summary>Marks a step.</summary>
    public static void Reach(Failpoint step) => Reached?.Invoke(step);
}
