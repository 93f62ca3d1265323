using Microsoft.Extensions.Hosting;

namespace Failover.Hosting;

/// <summary>Remarks on valid options, for the log: somebody should read them.</summary>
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
        var members = MemberList.Read(options.Members).Count();
        if (members == 0 && options.Join.Count == 0 && environment is not null && !environment.IsDevelopment())
        {
            yield return $"{section}:Members is not set: this is a cluster of one, and every process started like this leads. " +
                $"List all members there; if one is all there is to be, list that one.{SettingsSearch.Describe(environment)}";
        }

        if (JoinRules.JoinsMembers(options))
        {
            yield return $"'{options.Member}' is not in {section}:Members, so it joins those members, and votes only once " +
                $"'failover members add {options.Member}' has added it. If it is meant to be one of them, correct {section}:Member.";
        }

        if (members > 0 && members % 2 == 0)
        {
            yield return $"A cluster of {members} members survives the loss of {(members - 1) / 2}, " +
                $"no more than one of {members - 1} members does. " +
                "Add a member (a witness, for example) or remove one.";
        }
    }

    /// <summary>An election that the configuration alone has is allowed, and is sometimes a slip of the pen.</summary>
    private static IEnumerable<string> OnElections(FailoverOptions options, FailoverRegistrations registrations)
    {
        var added = registrations.ElectionNames;
        var known = added.Concat(registrations.Uses.Select(use => use.Election)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var name in options.Elections.Keys.Where(name => !known.Contains(name)))
        {
            if (added.FirstOrDefault(election => IsSlip(name, election)) is { } meant)
            {
                yield return $"{registrations.SectionPath}:Elections:{name} is an election of its own, which only the configuration has; " +
                    $"did you mean {meant}?";
            }
        }
    }

    // Names that are numbered, such as shard1 and shard2, are meant to be alike.
    private static bool IsSlip(string name, string election) =>
        EditDistance.Between(name, election) <= Math.Min(MaxTypoDistance, election.Length / 3)
        && WithoutDigits(name) != WithoutDigits(election);

    private static string WithoutDigits(string name) => string.Concat(name.Where(c => !char.IsAsciiDigit(c)));
}
