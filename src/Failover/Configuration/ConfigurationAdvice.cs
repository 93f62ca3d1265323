using Microsoft.Extensions.Hosting;

namespace Failover.Configuration;

/// <summary>Collects warnings about valid but doubtful options, for the log.</summary>
internal static class ConfigurationAdvice
{
    private const int MaxTypoDistance = 2;

    public static IEnumerable<string> For(FailoverOptions options, FailoverRegistrations registrations, IHostEnvironment? environment) =>
        [.. OnMembers(options, registrations.SectionPath, environment), .. registrations.Warnings,
            .. OnAddresses(options, registrations.SectionPath), .. OnElections(options, registrations)];

    private static List<string> OnAddresses(FailoverOptions options, string section)
    {
        var problems = new ConfigurationProblems(section);
        AddressWarnings.Check(options, AddressWarnings.GetLocalAddresses, problems);
        return problems.Warnings;
    }

    private static IEnumerable<string> OnMembers(FailoverOptions options, string section, IHostEnvironment? environment)
    {
        var members = MemberEntry.Read(options.Members).Count();
        if (members == 0 && options.Join.Count == 0 && environment is not null && !environment.IsDevelopment())
        {
            yield return $"{section}:Members and {section}:Join are not set, so this is a cluster of one and every replica leads. " +
                $"List all voters in Members, even if there is only one, or set Join.{SettingsSearch.Describe(environment)}";
        }

        if (JoinRules.JoinsMembers(options))
        {
            yield return $"'{options.Member}' is not in {section}:Members, so it joins those voters, and votes only after " +
                $"'failover members add {options.Member}' has added it. If it is meant to be one of them, correct {section}:Member.";
        }

        if (members > 0 && members % 2 == 0)
        {
            yield return $"A cluster of {members} voters tolerates the loss of {(members - 1) / 2}, " +
                $"the same as a cluster of {members - 1}. " +
                "Add a voter (for example a witness) or remove one.";
        }
    }

    /// <summary>An election may exist only in the configuration, but its name may also be a typo.</summary>
    private static IEnumerable<string> OnElections(FailoverOptions options, FailoverRegistrations registrations)
    {
        var added = registrations.ElectionNames;
        var known = added.Concat(registrations.Uses.Select(use => use.Election)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var name in options.Elections.Keys.Where(name => !known.Contains(name)))
        {
            if (added.FirstOrDefault(election => IsTypo(name, election)) is { } intended)
            {
                yield return $"{registrations.SectionPath}:Elections:{name} defines a separate election that " +
                    $"exists only in the configuration; did you mean {intended}?";
            }
        }
    }

    // Numbered names such as shard1 and shard2 are similar on purpose.
    private static bool IsTypo(string name, string election) =>
        EditDistance.Between(name, election) <= Math.Min(MaxTypoDistance, election.Length / 3)
        && WithoutDigits(name) != WithoutDigits(election);

    private static string WithoutDigits(string name) => string.Concat(name.Where(c => !char.IsAsciiDigit(c)));
}
