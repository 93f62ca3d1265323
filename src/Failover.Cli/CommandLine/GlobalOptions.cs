using Failover.Cli.Contexts;

namespace Failover.Cli.CommandLine;

/// <summary>The options that all commands share.</summary>
internal sealed class GlobalOptions
{
    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(30);

    public Option<string[]> Servers { get; } = new("--server", "-s")
    {
        Description =
            "The HTTP address of a member, for example https://n1:8443; the default path is /failover. Repeat it to fall back to other " +
            $"members. Default: FAILOVER_SERVERS (separated by commas), then the saved context, then {ServerAddress.DefaultUrl}.",
        HelpName = "url",
        Recursive = true,
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = false,
    };

    public Option<string?> Context { get; } =
        WithRecursion(
            Parsers.NameOption("--context", "The saved context to use, instead of the current one and FAILOVER_SERVERS.", "name"));

    public Option<string?> Output { get; } =
        WithRecursion(Parsers.Word("--output", "The output format. Default: table.", "table", "json"), "-o");

    public Option<TimeSpan?> Timeout { get; } = WithRecursion(
        Parsers.Duration(
            "--timeout",
            $"How long to wait for any member to respond. Default: {DurationText.Format(DefaultTimeout)} " +
            "(2m for balance and drill, 10m with --approve), with at most 3s for each connection attempt.",
            TimeSpan.FromSeconds(1),
            TimeSpan.FromHours(1)));

    public Option<string?> Token { get; } =
        WithRecursion(
            Parsers.Text(
                "--token",
                "A bearer token. Prefer the variable, because other users can see arguments in the process list. [FAILOVER_TOKEN]",
                16_384,
                "token"));

    public Option<string?> Certificate { get; } =
        WithRecursion(Parsers.Text("--cert", "A PEM file with the client certificate. [FAILOVER_CERT]", 4_096, "file"));

    public Option<string?> Key { get; } =
        WithRecursion(
            Parsers.Text("--key", "A PEM file with the private key, if it is not in the --cert file. [FAILOVER_KEY]", 4_096, "file"));

    public Option<string?> Authority { get; } = WithRecursion(
        Parsers.Text(
            "--cacert",
            "A PEM file with the certificate authorities to trust, instead of the system's. [FAILOVER_CACERT]",
            4_096,
            "file"));

    /// <summary>The options that configure the connection to a cluster.</summary>
    public IEnumerable<Option> ForClients => [Servers, Context, Timeout, Token, Certificate, Key, Authority];

    public void AddTo(Command root)
    {
        Servers.CustomParser = result => [.. result.Tokens.SelectMany(token => Split(token.Value))];
        Servers.Validators.Add(result =>
        {
            foreach (var text in result.Tokens.SelectMany(token => Split(token.Value)))
            {
                if (ServerAddress.Parse(text, out var problem) is null)
                {
                    result.AddError($"--server: {problem}.");
                }
            }
        });
        foreach (var option in new[] { Certificate, Key, Authority })
        {
            option.Validators.Add(result =>
            {
                if (result.Tokens.Any(token => KeyText.IsIn(token.Value) && !File.Exists(token.Value)))
                {
                    result.AddError($"{option.Name} {KeyText.Problem}");
                }
            });
        }

        foreach (var option in new Option[] { Servers, Context, Output, Timeout, Token, Certificate, Key, Authority })
        {
            root.Options.Add(option);
        }
    }

    /// <summary>
    /// Resolves the servers and credentials. The command line overrides FAILOVER_SERVERS, which overrides the current context.
    /// </summary>
    public Connection ConnectionOf(ParseResult parse, CliHost host, Printer printer)
    {
        var (servers, saved) = ServersOf(parse, host, printer);
        var token = TokenOf(parse, host, saved);
        if (token is not null
            && servers.FirstOrDefault(server => server is { IsSchemeAssumed: true, Root.IsLoopback: false }) is { } ambiguous)
        {
            throw CliException.Usage(
                $"Specify http:// or https:// before {ambiguous.Root.Authority}. Your token is sent to this address, and only https " +
                "encrypts it.");
        }

        return new Connection(
            servers,
            new HandlerSettings(
                ValueOf(parse, Certificate, host, "FAILOVER_CERT", saved?.Cert),
                ValueOf(parse, Key, host, "FAILOVER_KEY", saved?.Key),
                ValueOf(parse, Authority, host, "FAILOVER_CACERT", saved?.Cacert))
            {
                ConnectTimeout = parse.GetValue(Timeout),
            },
            token);
    }

    private (IReadOnlyList<ServerAddress> Servers, SavedContext? Saved) ServersOf(ParseResult parse, CliHost host, Printer printer)
    {
        if (parse.GetValue(Servers) is { Length: > 0 } given)
        {
            return ([.. given.Select(text => ServerAddress.Parse(text, out _)!)], null);
        }

        var named = parse.GetValue(Context);
        var variable = Split(host.Variable("FAILOVER_SERVERS") ?? "");
        if (named is null && variable.Length > 0)
        {
            return (Parse(variable, "FAILOVER_SERVERS"), null);
        }

        var file = new ContextFile(host);
        var contexts = file.Read();
        if ((named ?? contexts.Current) is not { } name)
        {
            // A user with saved contexts probably means one of those clusters, not a local one.
            return contexts.Contexts.Count == 0
                ? ([ServerAddress.Default], null)
                : throw CliException.Usage(
                    "No saved context is selected, and no server is specified.",
                    $"Add --server, or select a context: failover context use {contexts.Contexts.Keys.First()}");
        }

        var saved = contexts.Find(name);
        if (saved.Token is not null && file.IsOpenToOthers())
        {
            printer.Note(Piece.Warning($"warning: other users can read your token in {file.Path}; {PrivateFile.Fix}"));
        }

        return (Parse(saved.Servers, $"The saved context {name}"), saved);
    }

    private static string[] Split(string addresses) =>
        addresses.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static ServerAddress[] Parse(IEnumerable<string> servers, string source) =>
        [.. servers.Select(text => ServerAddress.Parse(text, out var problem) ?? throw CliException.Usage($"{source}: {problem}."))];

    private string? TokenOf(ParseResult parse, CliHost host, SavedContext? saved)
    {
        var token = ValueOf(parse, Token, host, "FAILOVER_TOKEN", saved?.Token)?.Trim();
        return token is null || PlainText.IsVisibleAscii(token)
            ? token
            : throw CliException.Usage(
                "The token contains invalid characters.",
                "Pass it with --token or FAILOVER_TOKEN exactly as issued: printable ASCII characters, without spaces.");
    }

    /// <summary>A saved value overrides the variable, which may be meant for another cluster.</summary>
    private static string? ValueOf(ParseResult parse, Option<string?> option, CliHost host, string variable, string? saved) =>
        parse.GetValue(option) ?? saved ?? (host.Variable(variable) is { Length: > 0 } value ? value : null);

    private static Option<T> WithRecursion<T>(Option<T> option, params string[] aliases)
    {
        option.Recursive = true;
        foreach (var alias in aliases)
        {
            option.Aliases.Add(alias);
        }

        return option;
    }
}
