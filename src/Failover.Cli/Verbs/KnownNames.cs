namespace Failover.Cli.Verbs;

/// <summary>Finds what an operator means by a name: letter case is forgiven where only one thing can be meant.</summary>
internal static class KnownNames
{
    /// <summary>The election of that name; without a name the only one.</summary>
    /// <exception cref="CliException">There is none; the advice has those that there are.</exception>
    public static Task<ElectionStatus> FindElectionAsync(Call call, string typed, CancellationToken cancellationToken) =>
        ReadAsync(call, typed, name => call.GetElectionAsync(name, cancellationToken), cancellationToken);

    /// <summary>Finds an election to display: at a connected member if possible, otherwise after reporting the outage.</summary>
    /// <exception cref="CliException">There is no such election.</exception>
    public static async Task<ElectionStatus> FindElectionAndWarnAsync(Call call, string typed, CancellationToken cancellationToken)
    {
        var status = await call.GetStatusAndWarnAsync(cancellationToken);
        return (status.HasSession ? null : status.Elections.FirstOrDefault(election => election.Name == typed))
            ?? await FindElectionAsync(call, typed, cancellationToken);
    }

    /// <summary>Reads something about an election and, where there is none of that name, about the one that is meant.</summary>
    /// <exception cref="CliException">There is none; the advice has those that there are.</exception>
    public static async Task<T> ReadAsync<T>(Call call, string typed, Func<string, Task<T>> read, CancellationToken cancellationToken)
    {
        if (typed.Length == 0)
        {
            return await read(await FindOnlyAsync(call, cancellationToken));
        }

        try
        {
            return await read(typed);
        }
        catch (CliException missing) when (missing.Outcome == OperatorOutcome.NotFound)
        {
            var elections = await call.Client.GetAsync<IReadOnlyList<ElectionStatus>>("elections", cancellationToken);
            string[] names = [.. elections.Select(election => election.Name)];
            return Closest.ButForCase(typed, names) is { } meant
                ? await read(meant)
                : throw missing.WithNext([Closest.Choice(typed, names, "election")]);
        }
    }

    private static async Task<string> FindOnlyAsync(Call call, CancellationToken cancellationToken)
    {
        var elections = await call.Client.GetAsync<IReadOnlyList<ElectionStatus>>("elections", cancellationToken);
        return elections switch
        {
            [var only] => only.Name,
            [] => throw CliException.Usage("There is no election yet."),
            _ => throw CliException.Usage(
                "There are several elections: say which.",
                $"There are {string.Join(", ", elections.Take(10).Select(election => election.Name))}{(elections.Count > 10 ? " …" : "")}"),
        };
    }

    /// <summary>The member, or candidate, of that name; as it was typed where there is none, so that the cluster says so.</summary>
    public static string FindMember(string typed, IEnumerable<string> names)
    {
        string[] known = [.. names];
        return known.Contains(typed) ? typed : Closest.ButForCase(typed, known) ?? typed;
    }
}
