namespace Failover.IntegrationTests.HostFaults;

/// <summary>The application's code throws at a call site, or blocks its thread there.</summary>
internal sealed record HostFault(CallSite Site, bool Blocks, Outcome Outcome)
{
    /// <summary>The faults of the table in the documentation, whose last two columns give the outcomes.</summary>
    public static IReadOnlyList<HostFault> Documented { get; } = [.. ReadTable()];

    private static IEnumerable<HostFault> ReadTable()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "design", "verification.md"))
            .SkipWhile(line => !line.StartsWith("| Call site |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'));
        foreach (var row in rows)
        {
            var cells = row.Split('|', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            var site = Enum.Parse<CallSite>(cells[0].Trim('`'));
            yield return new HostFault(site, Blocks: false, ParseOutcome(cells[^2]));
            yield return new HostFault(site, Blocks: true, ParseOutcome(cells[^1]));
        }
    }

    private static Outcome ParseOutcome(string words) =>
        Enum.Parse<Outcome>(words.Replace(" ", "", StringComparison.Ordinal), ignoreCase: true);
}
