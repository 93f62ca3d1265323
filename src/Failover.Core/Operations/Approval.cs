namespace Failover.Operations;

/// <summary>One operator's approval of the current revision of a promotion request.</summary>
/// <param name="Candidate">The member to promote.</param>
/// <param name="Force">Whether the approval overrides the candidate's ineligibility.</param>
/// <param name="By">The approving operator.</param>
/// <param name="At">The time of the approval, by the coordinator's wall clock. For display only.</param>
public sealed record Approval(string Candidate, bool Force, OperatorNote By, DateTimeOffset At);
