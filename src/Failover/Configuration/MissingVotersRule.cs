using Failover.Shared;
using Microsoft.Extensions.Hosting;

namespace Failover.Configuration;

/// <summary>Rejects a member that has neither <c>Join</c> nor <c>Members</c>, unless it is a trial or a test.</summary>
internal static class MissingVotersRule
{
    public static void Check(FailoverOptions options, IHostEnvironment? environment, ConfigurationProblems problems)
    {
        // A list of variables that are not set leaves only its commas. That must not start a cluster of one, even in a trial.
        if (options is { HasMembersValue: true, HasChosenVoters: false })
        {
            problems.Add(
                nameof(options.Members), "", "contains no usable voter. List the voters (n1=host1:7101,n2=host2:7101,n3=host3:7101).");
            return;
        }

        var (join, members) = (problems.Key(nameof(options.Join)), problems.Key(nameof(options.Members)));
        var fix = options.IsHostedByCli
            ? "Pass the addresses of the voters in --join, or list all voters in --members"
            : "Set Join to the addresses of the voters, or list all voters in Members";
        var search = SettingsSearch.Describe(options, environment);

        // A name shows that other members are expected, so it is an error in every environment.
        if (options.Member is { Length: > 0 } self)
        {
            problems.CheckName(nameof(options.Member), self, "a member's name");
            if (NameSyntax.IsValid(self))
            {
                problems.Add(
                    nameof(options.Member),
                    self,
                    $"{join} and {members} are not set, so this member would form a cluster of one and lead alongside the others. " +
                    $"{fix}, including this one.{search}");
            }

            return;
        }

        if (!Trial.Applies(options, environment))
        {
            problems.Add(
                nameof(options.Join),
                null,
                $"without it or {members}, every replica would form a cluster of one and lead at the same time. " +
                $"{fix}.{search}{DescribeEarlierRun(options, environment)} {DescribeRunningAlone(options, problems)}");
        }
    }

    /// <summary>Terms restart at 1 if the replicas join new voters, and no later error would mention that.</summary>
    private static string DescribeEarlierRun(FailoverOptions options, IHostEnvironment environment)
    {
        if (options.DataDirectory is not null || options.ClusterId is not { } cluster)
        {
            return "";
        }

        var path = DefaultDirectory.Find(DefaultDirectory.ApplicationOf(environment), cluster, ClusterSettings.StandaloneMember);
        return Directory.Exists(path) ? $" {DefaultDirectory.DescribeTakeover(options, path)}" : "";
    }

    /// <summary>
    /// The suggested name keeps the default directory, and so the terms, of an earlier run without settings. A suggested
    /// <c>DataDirectory</c> would leave them behind, so the next error requests one if there was no such run.
    /// </summary>
    private static string DescribeRunningAlone(FailoverOptions options, ConfigurationProblems problems)
    {
        const string Name = ClusterSettings.StandaloneMember;
        const string Address = "127.0.0.1:7101";
        const string Condition = "If the program never runs twice, not even during a deployment, it can be the only voter";
        return options.IsHostedByCli
            ? $"{Condition}: --member {Name} --members {Name}={Address}"
            : $"For a trial, run 'dotnet run -- --environment Development', and in a test, call UseClusterOfOne. {Condition}: " +
                $"{problems.Key(nameof(options.Member))}={Name} and {problems.Key(nameof(options.Members))}:{Name}={Address}";
    }
}
