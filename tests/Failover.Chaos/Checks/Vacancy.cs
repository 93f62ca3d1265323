using Failover.Chaos.Plans;

namespace Failover.Chaos.Checks;

/// <summary>A period without a leader.</summary>
/// <param name="Fault">The fault that caused it, or null.</param>
/// <param name="Successor">The member that became the leader.</param>
/// <param name="ToTerm">The term that ended it.</param>
/// <param name="Milliseconds">From the last confirmed action, or the fault if that was later, to the next leadership.</param>
internal sealed record Vacancy(FaultKind? Fault, string Successor, long ToTerm, double Milliseconds)
{
    /// <summary>Whether operators caused or delayed the promotion. If so, the duration does not measure the cluster.</summary>
    public bool IsByOperators { get; init; }
}
