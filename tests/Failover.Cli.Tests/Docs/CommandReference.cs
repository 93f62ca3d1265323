using System.CommandLine;
using Failover.Cli.CommandLine;
using Failover.Cli.Commands;
using Command = System.CommandLine.Command;

namespace Failover.Cli.Tests.Docs;

/// <summary>
/// Describes one command in Markdown. It reads the definitions instead of the help, whose width and language depend on the machine.
/// </summary>
internal sealed class CommandReference
{
    private const int ProseWidth = 140;
    private const int SynopsisWidth = 100;
    private const string Required = "Required";

    /// <summary>A command that has all shared parameters, with their usual meanings.</summary>
    private static readonly CommandReference Typical = new("hand-over");

    private static readonly string[][] SelectorRows =
        [.. Typical._command.Arguments.Select(RowOf), .. Typical.RowsOf("--name", "--group-key", "--member", "--state")];

    private static readonly string[][] ChangeRows = [.. Typical.RowsOf("--reason", "--dry-run", "--yes", "--idempotency-key")];

    private readonly string _path;
    private readonly CliCommand _command;

    /// <summary>The command's options, and the global ones to which it gives another meaning.</summary>
    private readonly Option[] _options;

    public CommandReference(string path)
    {
        _path = path;
        _command = Walk(Sections.SelectMany(section => section.Commands), "").Single(found => found.Key == path).Value;
        var global = new GlobalOptions();
        var usual = global.ForClients.ToDictionary(option => option, option => option.Description);
        _command.PrepareHelp(global);
        _options = [.. _command.Options, .. global.ForClients.Where(option => option.Description != usual[option])];
    }

    public static IReadOnlyList<CommandSection> Sections => AllCommands.Create();

    /// <summary>Every command that can be run, such as <c>audit list</c>, in the order of the help.</summary>
    public static IEnumerable<string> Paths => Sections.SelectMany(PathsOf);

    /// <summary>When the command needs a reason, in the words of its help. Null if it takes none.</summary>
    public string? ReasonRule
    {
        get
        {
            if (_options.FirstOrDefault(option => option.Name == "--reason")?.Description is not { } description)
            {
                return null;
            }

            var start = description.IndexOf(Required, StringComparison.Ordinal);
            return start < 0 ? "Optional" : description[start..].TrimEnd('.');
        }
    }

    public static IEnumerable<string> PathsOf(CommandSection section) => Walk(section.Commands, "").Select(found => found.Key);

    public static string DescribeGlobalOptions()
    {
        var root = new Command("failover");
        new GlobalOptions().AddTo(root);
        return Markdown.Table(["Option", "Description"], root.Options.Select(RowOf));
    }

    public static string DescribeSelector() => Markdown.Table(["Parameter", "Description"], SelectorRows);

    public static string DescribeChangeOptions() => Markdown.Table(["Option", "Description"], ChangeRows);

    public string Describe()
    {
        string[][] rows = [.. _command.Arguments.Select(RowOf).Concat(_options.Select(RowOf)).Where(row => !IsShared(row))];
        var table = rows.Length == 0 ? "" : $"{Markdown.Table(["Parameter", "Description"], rows)}\n";
        var examples = _command.Examples.Select(example => $"# {example.Description}\nfailover {example.Line}\n");
        var purpose = Markdown.Wrap(Markdown.Of(_command.Description!).Split(' '), ProseWidth, indent: "");
        return $"### {_path}\n\n{purpose}\n\n```text\n{Synopsis()}\n```\n\n{table}```sh\n{string.Join('\n', examples)}```\n";
    }

    private static IEnumerable<KeyValuePair<string, CliCommand>> Walk(IEnumerable<Command> commands, string prefix)
    {
        foreach (var command in commands)
        {
            if (command is CliCommand runnable)
            {
                yield return KeyValuePair.Create(prefix + command.Name, runnable);
            }

            foreach (var found in Walk(command.Subcommands, $"{prefix}{command.Name} "))
            {
                yield return found;
            }
        }
    }

    /// <summary>Whether a shared table has the row. The synopsis already shows that an option is required.</summary>
    private static bool IsShared(string[] row) => SelectorRows.Concat(ChangeRows)
        .Any(shared => row[0] == shared[0] && (row[1] == shared[1] || row[1] == $"{shared[1]} {Required}."));

    private IEnumerable<string[]> RowsOf(params string[] names) =>
        names.Select(name => RowOf(_options.Single(option => option.Name == name)));

    private static string[] RowOf(Argument argument) => [$"`<{argument.Name}>`", Markdown.Of(argument.Description!)];

    private static string[] RowOf(Option option)
    {
        var names = option.Aliases.Order(StringComparer.Ordinal).Prepend(UsageOf(option)).Select(name => $"`{name}`");
        var value = option.HasDefaultValue ? option.GetDefaultValue() : null;
        var byDefault = value is string or int ? FormattableString.Invariant($" Default: `{value}`.") : "";
        return [string.Join(", ", names), Markdown.Of(option.Description!) + byDefault];
    }

    private static string UsageOf(Option option) =>
        option.ValueType == typeof(bool) ? option.Name : $"{option.Name} <{option.HelpName ?? option.Name.TrimStart('-')}>";

    /// <summary>An argument can be omitted only if no other follows it.</summary>
    private string UsageOf(Argument argument)
    {
        var usage = $"<{argument.Name}>{(argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")}";
        return argument.Arity.MinimumNumberOfValues == 0 && argument == _command.Arguments[^1] ? $"[{usage}]" : usage;
    }

    private string Synopsis()
    {
        var options = _options.Select(option => IsRequired(option) ? UsageOf(option) : $"[{UsageOf(option)}]");

        // The parser's definition of 'run' cannot express that the program follows the options.
        string[] words = _command is RunCommand
            ? ["<election>", .. options, "-- <program> [<arguments>...]"]
            : [.. _command.Arguments.Select(UsageOf), .. options];
        return Markdown.Wrap([$"failover {_path}", .. words], SynopsisWidth, indent: "    ");
    }

    private bool IsRequired(Option option) => option.Required || (option.Name == "--reason" && ReasonRule == Required);
}
