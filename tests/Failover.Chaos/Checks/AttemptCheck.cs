namespace Failover.Chaos.Checks;

/// <summary>
/// Checks the accepted writes using only the database's commit order: terms never decrease, and each task gets one correct result.
/// Unlike the check of the members' records, it trusts no member and no clock.
/// </summary>
internal static class AttemptCheck
{
    public static IEnumerable<string> Violations(IReadOnlyList<Attempt> attempts)
    {
        var highest = 0L;
        var recorded = new HashSet<long>();
        foreach (var attempt in attempts)
        {
            if (attempt.Term < highest)
            {
                yield return $"Stale write accepted: the result of task {attempt.TaskId} in term {attempt.Term}, after one of term {highest}.";
            }

            if (attempt.Recorded && !recorded.Add(attempt.TaskId))
            {
                yield return $"Recorded twice: the result of task {attempt.TaskId}.";
            }

            if (attempt.Recorded && attempt.Result != attempt.Expected)
            {
                yield return $"Wrong result: task {attempt.TaskId} has '{attempt.Result}', not '{attempt.Expected}'.";
            }

            highest = Math.Max(highest, attempt.Term);
        }
    }
}
