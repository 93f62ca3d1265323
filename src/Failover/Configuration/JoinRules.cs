using System.Net;
using Failover.Elections;

namespace Failover.Configuration;

/// <summary>Validates the settings of a member that joins a cluster.</summary>
internal static class JoinRules
{
    private const string Key = nameof(FailoverOptions.Join);

    public static void Check(FailoverOptions options, ConfigurationProblems problems)
    {
        if (options.IsJoinEmpty)
        {
            problems.Add(
                Key,
                "",
                "contains no usable address, so every replica would form a cluster of one and lead at the same time. List the voters " +
                "(host1:7101,host2:7101,host3:7101).");
            return;
        }

        if (options.Members.Count > 0)
        {
            problems.Add(
                Key,
                string.Join(", ", options.Join),
                $"cannot be combined with {problems.Key("Members")}. Use Members for the initial voters, and Join for other members. " +
                "If this process shares a settings file with the voters, move Members from that file to the voters' own settings.");
        }

        if (options.DataDirectory is not null && (string.IsNullOrEmpty(options.Member) || options.ListenAddress is null))
        {
            problems.Add(
                nameof(options.DataDirectory),
                options.DataDirectory,
                $"a member that joins ({problems.Key(Key)}) needs a data directory only to become a voter, which also requires a stable " +
                $"name ({problems.Key("Member")}) and port ({problems.Key("ListenAddress")}). Set those, or remove this setting.");
        }

        if (options.Witness && options.DataDirectory is null)
        {
            problems.Add(
                nameof(options.Witness),
                true,
                $"a witness never leads, and a member that joins ({problems.Key(Key)}) without " +
                $"{problems.Key(nameof(options.DataDirectory))} cannot vote, so it would do nothing. Remove this setting.");
        }

        if (!string.IsNullOrEmpty(options.Member))
        {
            problems.CheckName(nameof(options.Member), options.Member, "a member's name");
        }

        CheckAddresses(options, problems);
    }

    /// <summary>
    /// Whether this member joins the voters in <c>Members</c>, as a further pod of a StatefulSet does: it is not listed there, but has
    /// its own port and data directory. A name that differs from a listed one only by case is a mistake.
    /// </summary>
    public static bool JoinsMembers(FailoverOptions options) =>
        options is { Join.Count: 0, Members.Count: > 0, Member.Length: > 0, ListenAddress: not null, DataDirectory: not null }
        && !MemberEntry.Read(options.Members).Any(entry => entry.Name.Equals(options.Member, StringComparison.OrdinalIgnoreCase));

    /// <summary>The address that the settings state for a member that joins, or null.</summary>
    public static EndPoint? FindClusterAddress(FailoverOptions options)
    {
        var stated = options.ClusterAddress ?? MemberEntry.Read(options.Join)
            .Where(entry => options.Member is { Length: > 0 } self
                && (entry.Name.Length > 0 ? entry.Name == self : VoterAddress.IsNamedAfter(entry.Address, self)))
            .Select(entry => entry.Address)
            .FirstOrDefault();
        return MemberAddress.TryParse((stated ?? options.ListenAddress ?? "").Trim(), out var address, out _)
            && (stated is not null || address.EndPoint is DnsEndPoint)
            ? address.EndPoint
            : null;
    }

    private static void CheckAddresses(FailoverOptions options, ConfigurationProblems problems)
    {
        var exposed = new List<string>();
        foreach (var voter in MemberEntry.Read(options.Join))
        {
            if (voter.Name.Length > 0)
            {
                problems.CheckName(voter.Key, voter.Name, "a member's name");
            }

            if (!MemberAddress.TryParse(voter.Address, out var parsed, out var problem))
            {
                problems.Add(voter.Key, voter.Address, problem);
            }
            else if (!parsed.IsLoopback)
            {
                exposed.Add($"{problems.Key(voter.Key)} ('{voter.Address}')");
            }
        }

        if (options.ListenAddress is { } listen)
        {
            if (!MemberAddress.TryParseListen(listen, out var parsed, out var problem))
            {
                problems.Add(nameof(options.ListenAddress), listen, problem);
            }
            else if (!parsed.IsLoopback)
            {
                exposed.Add($"{problems.Key(nameof(options.ListenAddress))} ('{listen}')");
            }
        }

        if (exposed.Count > 0)
        {
            // The certificate that non-voting members share does not allow a member to become a voter.
            var subjects = options is { DataDirectory: not null, Member: { Length: > 0 } self } ? self : "--joined";
            OpenNetworkRule.Check(options, $"{string.Join(", ", exposed)} is reached over a network", subjects, problems);
        }
    }
}
