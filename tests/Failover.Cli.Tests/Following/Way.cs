using System.Text.RegularExpressions;

namespace Failover.Cli.Tests.Following;

/// <summary>One way to continue that the CLI's output offers: a command, an override with its restoration, or a step in words.</summary>
/// <param name="Kind">The first word of the first command, or one of the constants.</param>
/// <param name="Commands">The command lines, without the program's name.</param>
internal sealed partial record Way(string Kind, IReadOnlyList<string> Commands)
{
    public const string Restart = "restart";
    public const string StartReplica = "start a replica";
    public const string Wait = "wait";
    public const string Override = "policy";

    private static readonly string[] ReadOnly = ["status", "explain", "elections", "requests"];

    /// <summary>Reads the ways from the printed text alone, as a person would.</summary>
    public static List<Way> FindIn(string output, string election)
    {
        List<Way> ways = [];
        if (output.Contains("restart a candidate", StringComparison.Ordinal))
        {
            ways.Add(new Way(Restart, []));
        }

        Queue<string> commands = new(CommandLine().Matches(output).Select(match => match.Groups["line"].Value));
        while (commands.TryDequeue(out var command))
        {
            var kind = command.Split(' ')[0];
            if (kind == Override)
            {
                ways.Add(new Way(kind, [command, .. TakeRestOfOverride(commands)]));
            }
            else if (!ReadOnly.Contains(kind))
            {
                ways.Add(new Way(kind, [command]));
            }
        }

        if (output.Contains("may promote one", StringComparison.Ordinal) && !ways.Exists(way => way.Kind == "promote"))
        {
            ways.Add(new Way("promote", [$"promote {election} CANDIDATE --reason TEXT"]));
        }

        if (WaitingAdvice().IsMatch(output))
        {
            ways.Add(new Way(Wait, []));
        }

        if (ReplicaAdvice().IsMatch(output))
        {
            ways.Add(new Way(StartReplica, []));
        }

        return ways;
    }

    public override string ToString() => Commands.Count == 0 ? Kind : string.Join(" && ", Commands);

    /// <summary>The override ends before the next command that is unrelated to it, or that begins another one.</summary>
    private static IEnumerable<string> TakeRestOfOverride(Queue<string> commands)
    {
        while (commands.TryPeek(out var next)
            && next.Split(' ')[0] is Override or "promote"
            && !next.Contains("--approvals 1", StringComparison.Ordinal))
        {
            yield return commands.Dequeue();
        }
    }

    /// <summary>A command is either quoted in a sentence, or ends its line after a colon.</summary>
    [GeneratedRegex(@"'failover (?<line>[^']+)'|: failover (?<line>[^\r\n]+)")]
    private static partial Regex CommandLine();

    [GeneratedRegex("wait until|The quarantine of .* ends in|is being (chosen|promoted)")]
    private static partial Regex WaitingAdvice();

    [GeneratedRegex("start (a|another) replica")]
    private static partial Regex ReplicaAdvice();
}
