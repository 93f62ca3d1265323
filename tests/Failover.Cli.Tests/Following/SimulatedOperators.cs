using System.Text;
using System.Text.RegularExpressions;

namespace Failover.Cli.Tests.Following;

/// <summary>
/// Operators who read <c>status</c> and <c>explain</c>, and do only what those advise. They have no spare replica while the coordinator
/// ranks a candidate. Given a choice, they take the preferred way, or else the first.
/// </summary>
internal sealed partial class SimulatedOperators(ServedCore served, GeneratedVacancy vacancy, string? preferred)
{
    /// <summary>Enough to resume, wait for and approve each election separately.</summary>
    private const int MaxRounds = 30;

    private readonly StringBuilder _transcript = new();

    /// <summary>The ways that were offered as an alternative to the one taken, each with the command that printed it.</summary>
    public HashSet<string> Alternatives { get; } = [];

    public HashSet<string> Taken { get; } = [];

    public async Task EndVacanciesAsync()
    {
        for (var round = 0; vacancy.Vacancies is [var first, ..]; round++)
        {
            Require(round < MaxRounds, "The advice goes in a circle.");
            var status = await RunAsync("alice", "status");
            var election = FindExplained(status) ?? first.Name;
            var explanation = await RunAsync("alice", $"explain {election}");
            var ways = FindWays(status, explanation, election);
            Require(ways.Count > 0, "The advice offers no way to a leader.");
            var name = preferred is not null && ways.ContainsKey(preferred) ? preferred : ways.Keys.First();
            Alternatives.UnionWith(ways.Keys.Where(other => other != name));
            await FollowAsync(ways[name], election, FindBest(explanation));
            served.Cluster.Run(2);
        }

        served.Cluster.Run(2);
        Require(vacancy.Policies.SequenceEqual(vacancy.Elections.Select(GeneratedVacancy.PolicyOf)), "The policy has changed.");
    }

    private static string? FindExplained(string status) =>
        status.Split("See why: failover explain ") is [_, var rest, ..] ? rest.Split('\n')[0].Trim().Trim('\'') : null;

    private OrderedDictionary<string, Way> FindWays(string status, string explanation, string election)
    {
        var hasCandidate = FindBest(explanation) is not null;
        OrderedDictionary<string, Way> ways = [];
        foreach (var (source, output) in new[] { ("status", status), ("explain", explanation) })
        {
            foreach (var way in Way.FindIn(output, election).Where(IsPossible))
            {
                if (!ways.Values.Any(known => known.ToString().Replace("'", "", StringComparison.Ordinal) == way.ToString()))
                {
                    ways.TryAdd($"{source}: {way.Kind}", way);
                }
            }
        }

        return ways;

        bool IsPossible(Way way) => way.Kind switch
        {
            Way.StartReplica => vacancy.StoppedMember is not null,
            Way.Restart => hasCandidate,
            _ => true,
        };
    }

    private async Task FollowAsync(Way way, string election, string? best)
    {
        _transcript.Append("=> ").AppendLine(way.ToString());
        Taken.Add(way.Kind);
        switch (way.Kind)
        {
            case Way.Restart:
                vacancy.Restart(best!, isGraceful: true);
                break;
            case Way.StartReplica:
                vacancy.Start(vacancy.StoppedMember!);
                break;
            case Way.Wait:
                served.Cluster.Run(3);
                break;
            default:
                await RunCommandsAsync(way, election, best);
                break;
        }
    }

    private async Task RunCommandsAsync(Way way, string election, string? best)
    {
        var subject = way.Commands[0].Split(' ')[way.Kind == Way.Override ? 2 : 1].Trim('\'');
        var isOne = vacancy.Elections.Any(known => known.Name == subject);
        if (isOne && subject != election)
        {
            best = FindBest(await RunAsync("alice", $"explain {subject}"));
        }

        var approvers = vacancy.Vacancies.Where(one => !isOne || one.Name == subject)
            .SelectMany(one => one.Request?.Approvals ?? [])
            .Select(approval => approval.By.Actor);
        var actor = ServedCore.Operators.Except(approvers).FirstOrDefault() ?? "alice";
        foreach (var command in way.Commands)
        {
            var line = command.Replace("CANDIDATE", best, StringComparison.Ordinal);
            if (line.Split(' ') is ["promote", _, var promoted, ..])
            {
                Require(promoted == best, $"The advice promotes {promoted}, but {best} ranks first.");
            }

            Taken.UnionWith(MarksOf(command, isOne));
            await RunAsync(actor, line);
        }
    }

    private static IEnumerable<string> MarksOf(string command, bool isOne)
    {
        var verb = string.Join(' ', command.Split(' ').Take(command.StartsWith(Way.Override, StringComparison.Ordinal) ? 2 : 1));
        yield return isOne ? verb : $"bulk {verb}";
        if (command.Contains("CANDIDATE", StringComparison.Ordinal))
        {
            yield return "placeholder";
        }

        if (command.Contains("--approvals 2", StringComparison.Ordinal))
        {
            yield return "restored by policy set";
        }

        if (command.Contains("--candidate", StringComparison.Ordinal) && command.EndsWith("TEXT", StringComparison.Ordinal))
        {
            yield return "approval of a rejected candidate";
        }
    }

    private static string? FindBest(string explanation) => FirstRank().Match(explanation) is { Success: true } row ? row.Value : null;

    [GeneratedRegex(@"^\w+(?= +1 )", RegexOptions.Multiline)]
    private static partial Regex FirstRank();

    /// <summary>
    /// No selector excludes the requests that are paused or propose no candidate. An approval of many requests therefore lists those as
    /// not approved, without sending them, and the next status advises on them.
    /// </summary>
    private static bool HasLeftOnlyBlockedRequests(string output) =>
        output.Contains(" approved. Promoted: ", StringComparison.Ordinal)
        && output.Split('\n')
            .Where(line => line.StartsWith("Not approved: ", StringComparison.Ordinal))
            .All(line => BlockedRequest().IsMatch(line));

    [GeneratedRegex("resume it first|must name one with --candidate|no eligible candidate to approve")]
    private static partial Regex BlockedRequest();

    /// <summary>Only a stale revision may be refused. The next round then shows the new one.</summary>
    private async Task<string> RunAsync(string actor, string line)
    {
        var run = await served.RunAsync(actor, [.. line.Split(' ').Select(word => word.Trim('\''))]);
        _transcript.Append(actor).Append("$ failover ").AppendLine(line).AppendLine(run.Output);
        var isStale = run.Output.Contains("review its evidence again", StringComparison.Ordinal)
            || run.Output.Contains("review the next revision", StringComparison.Ordinal);
        Require(run.ExitCode == 0 || isStale || HasLeftOnlyBlockedRequests(run.Output), $"A command was refused: failover {line}");
        return run.Output;
    }

    private void Require(bool condition, string problem)
    {
        if (!condition)
        {
            throw new AdviceException($"{problem}\nAfter: {string.Join(", ", vacancy.Marks)}\n{_transcript}");
        }
    }
}
