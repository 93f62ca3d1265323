namespace Failover.Cli.CommandLine;

/// <summary>Resolves election and member names, ignoring case if the match is unambiguous.</summary>
internal static class KnownNames
{
    /// <summary>The most names that an error lists.</summary>
    public const int MaxListed = 10;

    /// <summary>Returns the election with that name, or null.</summary>
    public static ElectionStatus? FindElection(string typed, IReadOnlyList<ElectionStatus> elections)
    {
        var name = Spelling.MatchIgnoringCase(typed, elections.Select(election => election.Name)) ?? typed;
        return elections.FirstOrDefault(election => election.Name == name);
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

    /// <summary>Returns the cluster's spelling of a member's name. An unknown name is left for the cluster to reject.</summary>
    public static string FindMember(string typed, IEnumerable<string> names) => Spelling.MatchIgnoringCase(typed, names) ?? typed;
}
