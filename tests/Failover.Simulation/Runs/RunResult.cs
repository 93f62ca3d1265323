using Failover.Simulation.Engine;

namespace Failover.Simulation.Runs;

/// <summary>
/// The result of one run. <c>Violation</c> is null if all invariants held, and <c>Lines</c> is empty unless it was traced.
/// </summary>
internal sealed record RunResult(
    InvariantViolation? Violation,
    TimeSpan Simulated,
    TimeSpan RecoveryTime,
    ulong Digest,
    Coverage Coverage,
    IReadOnlyDictionary<string, long> Evaluations,
    IReadOnlyList<string> Lines);
