namespace Failover.Shared;

/// <summary>Describes problems of key sources, in the same words for the CLI, the dashboard and notifications.</summary>
internal static class KeySourceText
{
    private const int MaxNamed = 3;

    /// <summary>Combines the problems of one group and kind, because replicas usually share their cause.</summary>
    public static IEnumerable<KeySourceProblem[]> Combine(IEnumerable<KeySourceProblem> problems) =>
        problems.GroupBy(problem => (problem.Group, problem.Kind)).Select(alike => alike.ToArray());

    /// <summary>Returns the reports that a group's key source is failing. A null group has none.</summary>
    public static KeySourceProblem[] FailuresOf(string? group, IEnumerable<KeySourceProblem> problems) =>
        [.. problems.Where(problem => problem.Kind == KeySourceProblemKind.Failing && problem.Group == group)];

    /// <summary>Describes problems of one group and kind, and their fix, in complete sentences.</summary>
    public static string Describe(IReadOnlyList<KeySourceProblem> alike)
    {
        var source = $"The key source of group {alike[0].Group}";
        if (alike[0].Kind == KeySourceProblemKind.Failing)
        {
            return $"{source} is failing on {Locate(alike)}. A member joins no keys while its source fails. "
                + "Fix the error that its log shows as event 1440 or 1441, and it retries by itself. "
                + "Do not restart the replicas meanwhile, because a new process has no keys.";
        }

        return $"{source} suddenly returned an empty list on {List(alike.Select(problem => problem.Member))}. "
            + "A member with an empty list stops the leader services of all its keys. "
            + "Restore the list, or restart each such member if it is meant to be empty.";
    }

    /// <summary>Names the members and the errors of failures, for example <c>web1, web2 (IOException)</c>.</summary>
    public static string Locate(IReadOnlyList<KeySourceProblem> failures) =>
        $"{List(failures.Select(failure => failure.Member))} ({List(failures.Select(failure => failure.ErrorType ?? "unknown error"))})";

    /// <summary>The others are not counted, because the coordinator's summary is truncated.</summary>
    private static string List(IEnumerable<string> names)
    {
        string[] sorted = [.. names.Distinct().Order(StringComparer.Ordinal)];
        return string.Join(", ", sorted.Take(MaxNamed)) + (sorted.Length > MaxNamed ? " and others" : "");
    }
}
