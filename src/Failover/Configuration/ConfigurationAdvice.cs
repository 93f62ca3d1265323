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

    /// <summary>An election may exist only in the configuration, but it may also be a typo, or belong to another program.</summary>
    private static IEnumerable<string> OnElections(FailoverOptions options, FailoverRegistrations registrations)
    {
        var (section, added) = (registrations.SectionPath, registrations.ElectionNames);
        var known = added.Concat(registrations.Uses.Select(use => use.Election)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        string[] unknown = [.. options.Elections.Keys.Where(name => !known.Contains(name))];
        foreach (var name in unknown.Take(MaxTypoChecks))
        {
            if (Typos.FindIntended(name, added) is { } intended)
            {
                yield return $"{section}:Elections:{name} defines a separate election that " +
                    $"exists only in the configuration; did you mean {intended}?";
            }
        }

        if (options is { Witness: false, Candidate: null }
            && unknown.Where(name => options.Elections[name].Candidate is null).ToArray() is [var first, ..] unconfirmed)
        {
            yield return $"This process may lead {NameList.Of(unconfirmed)}, which only its configuration defines, and would then keep " +
                $"the programs that do the work on standby. For this process, set {section}:Elections:{first}:Candidate to false, or " +
                $"{section}:Candidate for all elections. If it should lead, set either to true, or call AddElection.";
        }
    }
}
