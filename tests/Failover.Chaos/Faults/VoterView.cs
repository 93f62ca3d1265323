using Failover.Chaos.Operators;
using Failover.Chaos.Rounds;

namespace Failover.Chaos.Faults;

/// <summary>Checks the voter set that the members report.</summary>
internal static class VoterView
{
    /// <summary>
    /// Makes every member a voter again, and waits until all members report that. Returns a problem description, or null.
    /// </summary>
    public static Task<string?> RestoreAsync(Arena arena) => UntilAsync(async () =>
    {
        string? problem = null;
        foreach (var member in arena.Names)
        {
            var seen = await arena.Operators.VotersAsync(member);
            if (seen?.Count == arena.Names.Count)
            {
                continue;
            }

            problem = $"{member} reports the voters {Format(seen)}.";
            if (seen is not null && arena.Names.Except(seen).FirstOrDefault() is { } lacking)
            {
                await arena.Operators.ChangeVotersAsync("add", lacking);
            }
        }

        return problem;
    });

    /// <summary>
    /// Checks that a <c>remove</c> or <c>add</c> was applied completely or not at all, consistent with the outcome that the operator
    /// received. All members must be running. Returns a problem description, or null.
    /// </summary>
    public static Task<string?> CheckChangeAsync(Arena arena, string verb, string subject, string? outcome) => UntilAsync(async () =>
    {
        List<string> lists = [];
        foreach (var member in arena.Names)
        {
            lists.Add(Format(await arena.Operators.VotersAsync(member)));
        }

        var others = string.Join(", ", arena.Names.Except([subject]).Order(StringComparer.Ordinal));
        var all = string.Join(", ", arena.Names.Order(StringComparer.Ordinal));
        string[] possible = outcome != OutcomeNames.Done ? [others, all] : verb == "add" ? [all] : [others];
        return lists.Distinct().Count() == 1 && possible.Contains(lists[0])
            ? null
            : $"'{verb} {subject}' returned {outcome ?? OutcomeNames.Unknown}, but the members report these voters: {string.Join("; ", lists)}.";
    });

    private static string Format(IReadOnlyList<string>? voters) =>
        voters is null ? "nothing" : string.Join(", ", voters.Order(StringComparer.Ordinal));

    private static async Task<string?> UntilAsync(Func<Task<string?>> check)
    {
        var (began, timeout) = (TimeProvider.System.GetTimestamp(), LoadAdjustedTimeout.Of(Arena.SettleBound));
        string? problem;
        do
        {
            problem = await check();
        }
        while (problem is not null && TimeProvider.System.GetElapsedTime(began) < timeout);

        return problem;
    }
}
