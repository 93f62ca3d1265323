using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Failover.Cli.Serving;
using Failover.Configuration;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace Failover.Cli.Commands;

/// <summary>A command that runs a cluster member in this process.</summary>
internal abstract class HostCommand : CliCommand
{
    private const int MaxPathLength = 4_096;

    private readonly Option<string?> _member =
        Parsers.NameOption("--member", "The name of this member: one of --members. [Failover:Member]", "name");

    private readonly Option<string[]> _members = List(
        "--members", "name=host:port", "All voters, including this one, separated by commas. [Failover:Members]");

    private readonly Option<string[]> _join = List(
        "--join", "host:port", "The voters to join as a non-voting member, separated by commas. [Failover:Join]");

    private readonly Option<string?> _listen =
        Parsers.Text("--listen", "The listen address, if peers use another. [Failover:ListenAddress]", MaxPathLength, "host:port");

    private readonly Option<string?> _data =
        Parsers.Text("--data", "A persistent directory for the Raft log. [Failover:DataDirectory]", MaxPathLength, "directory");

    private readonly Option<string?> _auditFile = Parsers.Text(
        AuditFile.Option, $"A file to which this member appends the audit trail. [{AuditFile.Key}]", MaxPathLength, "file");

    private readonly Option<string[]> _http;

    private readonly Option<string?> _settings = Parsers.Text(
        "--settings", "A JSON file with settings, instead of the appsettings.json of the working directory.", MaxPathLength, "file");

    private readonly Option<bool> _anonymous = new("--anonymous")
    {
        Description = "Allows every request from this machine without a token. Use it only for trials.",
    };

    protected HostCommand(string name, string description, string defaultUrl, params Example[] examples)
        : base(name, description, examples)
    {
        // Settings are not declared as options; SettingArguments rejects everything else.
        TreatUnmatchedTokensAsErrors = false;
        _http = List("--http", "url", $"The address of the dashboard and the management API. Default: {defaultUrl}");
        _members.Validators.Add(result =>
        {
            var members = result.Tokens.SelectMany(token => Split(token.Value)).ToArray();
            foreach (var token in members.Where(member => !member.Contains('=', StringComparison.Ordinal)))
            {
                result.AddError($"--members: '{token}' is not a member; use name=host:port, for example n1=shop1.example:7101.");
            }

            var names = members.Select(member => member.Split('=')[0].Trim());
            foreach (var repeated in names.CountBy(name => name, StringComparer.OrdinalIgnoreCase).Where(name => name.Value > 1))
            {
                result.AddError($"--members: '{repeated.Key}' is listed more than once.");
            }
        });
        _http.Validators.Add(result =>
        {
            foreach (var url in result.Tokens.SelectMany(token => Split(token.Value)).Where(url => !IsUrl(url)))
            {
                result.AddError($"--http: '{url}' is not a valid listen URL; use http://localhost:8080, http://*:8080 or https://*:8443.");
            }
        });
        _settings.Validators.Add(result =>
        {
            if (result.Tokens is [var file] && !File.Exists(file.Value))
            {
                // The content of a settings file may include tokens and passwords.
                result.AddError(file.Value.AsSpan().ContainsAny('{', '\n') || KeyText.IsIn(file.Value)
                    ? "--settings must be the path of a file, not its content. Save the JSON in a file, and specify that file's path."
                    : $"--settings: there is no file '{file.Value}'.");
            }
        });
        foreach (var option in new Option[] { _member, _members, _join, _listen, _data, _auditFile, _http, _settings, _anonymous })
        {
            Options.Add(option);
        }
    }

    public override bool IsClient => false;

    /// <summary>The host handles signals itself, and needs its full shutdown time.</summary>
    public override bool HandlesSignals => true;

    /// <summary>A member gives three of the client options another meaning.</summary>
    public override void PrepareHelp(GlobalOptions options)
    {
        base.PrepareHelp(options);
        Show(options.Token, "A token that an operator must present. The audit trail names its holder 'operator'.");
        Show(options.Certificate, "The certificate for HTTPS. Connections between members use Failover:Tls instead.");
        Show(options.Key, "A PEM file with the private key, if it is not in the --cert file.");

        static void Show(Option option, string description) => (option.Hidden, option.Description) = (false, description);
    }

    /// <summary>Runs the member until it stops. <see cref="Environment.ExitCode"/> then shows whether it failed.</summary>
    protected static async Task HostAsync(Call call, ServeOptions options, CancellationToken cancellationToken)
    {
        var origins = new SettingOrigins();
        try
        {
            await using var host = new VoterHost(options, origins);
            await host.StartAsync(cancellationToken);
            StartupReport.Print(call, host, options);
            await host.WaitAsync(cancellationToken);
        }
        catch (Exception error) when (Describe(error) is { } described)
        {
            throw origins.Explain(described);
        }
    }

    protected static void ThrowIfFailed()
    {
        if (Environment.ExitCode != 0)
        {
            throw new CliException(Environment.ExitCode, "This member stopped because of an error. See its log for the cause.");
        }
    }

    protected ServeOptions ReadOptions(Call call, IReadOnlyList<string> settings) => new()
    {
        SettingsFile = call.Get(_settings),
        Settings = settings,
        Member = call.Get(_member),
        Members =
        [
            .. call.Get(_members)!.Select(member => member.Split('=', 2, StringSplitOptions.TrimEntries))
                .Select(parts => KeyValuePair.Create(parts[0], parts[1])),
        ],
        Join = call.Get(_join)!,
        ListenAddress = call.Get(_listen),
        DataDirectory = call.Get(_data),
        AuditFile = call.Get(_auditFile),
        Urls = call.Get(_http)!,
        AllowsAnonymous = call.Get(_anonymous),
        IsJoinPresent = call.Parse.GetResult(_join) is { Implicit: false },
        Token = call.Get(call.Options.Token),
        HttpsCertificate = call.Get(call.Options.Certificate) is { } certificate
            ? new TlsOptions { Certificate = certificate, Key = call.Get(call.Options.Key) }
            : null,
    };

    private static CliException? Describe(Exception error) => error switch
    {
        CliException described => described,
        OptionsValidationException invalid => Invalid([.. invalid.Failures]),
        InvalidDataException when error.InnerException?.InnerException is JsonException syntax =>
            Invalid([$"{error.Message} {JsonErrorText.Of(syntax)}"]),
        InvalidDataException or FormatException =>
            Invalid([error.InnerException is { } cause ? $"{error.Message} {cause.Message}" : error.Message]),
        IOException { InnerException: AddressInUseException } =>
            new CliException(ExitCode.Failed, error.Message, error) { Next = ["Choose another address with --http."] },
        FailoverException or DataDirectoryException or SocketException => new CliException(ExitCode.Failed, error.Message, error),
        _ => null,
    };

    private static CliException Invalid(string[] problems) => problems.Length == 1
        ? CliException.Usage(problems[0])
        : CliException.Usage($"{problems.Length} settings cannot be used:", problems);

    private static bool IsUrl(string url)
    {
        try
        {
            return BindingAddress.Parse(url) is { Scheme: "http" or "https", PathBase: "", Port: >= 0 and <= IPEndPoint.MaxPort };
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private static Option<string[]> List(string name, string helpName, string description) => new(name)
    {
        Description = description,
        HelpName = helpName,
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = false,
        DefaultValueFactory = _ => [],
        CustomParser = result => [.. result.Tokens.SelectMany(token => Split(token.Value))],
    };

    private static string[] Split(string list) => MemberEntry.Split(list);
}
