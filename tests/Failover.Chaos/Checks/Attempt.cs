namespace Failover.Chaos.Checks;

/// <summary>
/// A row of the database's result log, which is in commit order. <c>Recorded</c> is false if the task already had a result.
/// </summary>
internal sealed record Attempt(long TaskId, long Term, bool Recorded, string Result, string Expected);
