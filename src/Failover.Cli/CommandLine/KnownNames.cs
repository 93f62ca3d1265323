namespace Failover.Cli.CommandLine;

/// <summary>Resolves election and member names, ignoring case if the match is unambiguous.</summary>
internal static class KnownNames
{
    /// <summary>The most names that an error lists.</summary>
    public const int MaxListed = 10;

    /// <summary>Returns the election with that name, or null. The case of a key is never ignored.</summary>
    public static ElectionStatus? FindElection(string typed, IReadOnlyList<ElectionStatus> elections)
    {
        ElectionStatus[] matches = [.. elections.Where(election => ElectionNames.Comparer.Equals(election.Name, typed))];
        return matches is [var only] ? only : matches.FirstOrDefault(election => election.Name == typed);
    }

    /// <summary>Returns the only election, for a command line that names none.</summary>
    /// <exception cref="CliException">There is no election, or more than one.</exception>
    public static ElectionStatus FindOnly(IReadOnlyList<ElectionStatus> elections) => elections switch
    {
        [var only] => only,
        [] => throw CliException.Usage("There are no elections yet."),
        _ => throw CliException.Usage(
            "There are several elections. Specify one, a partition set, or a pattern such as '*'.",
            $"Options: {string.Join(", ", elections.Take(MaxListed).Select(election => election.Name))}" +
            (elections.Count > MaxListed ? " …" : "")),
    };

    /// <summary>Returns advice for a name or a pattern that matches no election. The first line has the probable cause.</summary>
    public static string[] ExplainUnmatched(string typed, ClusterStatus status, Printer printer)
    {
        var selector = new ElectionSelector { Names = [typed] };
        if (status.RejectedRegistrations.FirstOrDefault(rejection => selector.MatchesName(rejection.Name)) is { } cause)
        {
            return [cause.Describe()];
        }

        if ((FindKeySourceProblem(selector, status, KeySourceProblemKind.Failing)
            ?? FindKeySourceProblem(selector, status, KeySourceProblemKind.Emptied)) is { } problem)
        {
            return [problem];
        }

        string[] stored = [.. status.Elections.Select(election => election.Name)];
        if (ElectionNames.FindByKey(typed, stored) is { } meant)
        {
            return [$"To select the election of that key, write: {printer.ArgumentsOf(meant)}"];
        }

        var group = NameSyntax.GroupOf(typed);
        if (FindPartition(typed, status) is { } partition)
        {
            return [$"{partition.Set} is a partition set, not an election group. That key belongs to its partition {partition.Election}."];
        }

        var byKey = $"To name an election by its key, specify its group and {printer.KeyOption}.";
        if (ElectionNames.Hint(typed, stored) is { } hint)
        {
            return [$"{char.ToUpperInvariant(hint[0])}{hint[1..]}.", byKey];
        }

        if (group is not null && NameSyntax.IsValid(group))
        {
            return [$"The group {group} has no such key. Keys are case-sensitive.", byKey];
        }

        string[] names = [.. status.Elections.Select(item => item.Partition?.Set ?? item.Group ?? item.Name).Distinct()];
        return [Spelling.Suggest(typed, names, "election"), "To match part of a name, use * as a wildcard."];
    }

    /// <summary>Describes the first problem of this kind in a group that the names select as a whole, or returns null.</summary>
    public static string? FindKeySourceProblem(ElectionSelector names, ClusterStatus status, KeySourceProblemKind kind)
    {
        var selected = status.KeySourceProblems.Where(problem =>
            problem.Kind == kind && (names.MatchesName(problem.Group) || names.MatchesName(NameSyntax.AllOf(problem.Group))));
        return KeySourceText.Combine(selected).Select(KeySourceText.Describe).FirstOrDefault();
    }

    /// <summary>Returns the cluster's spelling of a member's name. An unknown name is left for the cluster to reject.</summary>
    public static string FindMember(string typed, IEnumerable<string> names) => Spelling.MatchIgnoringCase(typed, names) ?? typed;

    /// <summary>Returns the partition of a key that was passed with the name of a partition set instead of a group, or null.</summary>
    private static PartitionInfo? FindPartition(string typed, ClusterStatus status)
    {
        var group = NameSyntax.GroupOf(typed);
        if (ElectionNames.KeyOf(typed) is not { } key || status.Elections.Any(election => election.Group == group))
        {
            return null;
        }

        var sample = status.Elections.Select(election => election.Partition)
            .FirstOrDefault(partition => string.Equals(partition?.Set, group, StringComparison.OrdinalIgnoreCase));
        return sample is null ? null : new PartitionSet(sample.Set, sample.Count).GetPartition(key);
    }
}
