using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>Collects warnings about valid but doubtful options, for the log.</summary>
internal static class ConfigurationAdvice
{
    /// <summary>Each check compares a name with all registered elections, of which there may be thousands.</summary>
    private const int MaxTypoChecks = 20;

    public static IEnumerable<string> For(FailoverOptions options, FailoverRegistrations registrations, IConfiguration? host) =>
        [.. OnMembers(options, registrations.SectionPath), .. registrations.Warnings,
            .. OnAddresses(options, registrations.SectionPath), .. OnElections(options, registrations),
            .. IgnoredSettings.Describe(options, registrations.SectionPath),
            .. MisplacedSettings.Describe(options, host, registrations.SectionPath)];

    private static List<string> OnAddresses(FailoverOptions options, string section)
    {
        var problems = new ConfigurationProblems(section);
        AddressWarnings.Check(options, AddressWarnings.GetLocalAddresses, problems);
        return problems.Warnings;
    }

    private static IEnumerable<string> OnMembers(FailoverOptions options, string section)
    {
        if (JoinRules.JoinsMembers(options))
        {
            yield return $"'{options.Member}' is not in {section}:Members, so it joins those voters, and votes only after " +
                $"'failover members add {options.Member}' has added it. If it is meant to be one of them, correct {section}:Member.";
        }

        var members = MemberEntry.Read(options.Members).Count();
        if (members > 0 && members % 2 == 0)
        {
            yield return $"A cluster of {members} voters tolerates the loss of {(members - 1) / 2}, " +
                $"the same as a cluster of {members - 1}. " +
                "Add a voter (for example a witness) or remove one.";
        }
    }

    /// <summary><c>Candidate</c> confirms an election that exists only in the configuration, but its name may still be a typo.</summary>
    private static IEnumerable<string> OnElections(FailoverOptions options, FailoverRegistrations registrations)
    {
        foreach (var name in registrations.FindUnmentioned(options).Take(MaxTypoChecks))
        {
            if (Typos.FindIntended(name, registrations.ElectionNames) is { } intended)
            {
                yield return $"{registrations.SectionPath}:Elections:{name} defines a separate election that " +
                    $"exists only in the configuration; did you mean {intended}?";
            }
        }
    }
}
