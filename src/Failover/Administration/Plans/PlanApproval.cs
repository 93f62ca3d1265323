using Failover.Operations;

namespace Failover.Administration;

/// <summary>An operator's approval of a drain or a balance.</summary>
/// <param name="By">The operator, with a reason. The key is not used.</param>
/// <param name="Digest">What it covers; null if a member of an earlier release stored it.</param>
/// <param name="At">When it was given.</param>
/// <param name="HasBegun">Whether moves were made in its name.</param>
internal sealed record PlanApproval(OperatorNote By, PlanDigest? Digest, DateTimeOffset At, bool HasBegun = false);
