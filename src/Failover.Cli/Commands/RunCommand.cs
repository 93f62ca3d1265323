using System.CommandLine.Parsing;
using Failover.Cli.Running;
using Failover.Cli.Serving;

namespace Failover.Cli.Commands;

internal sealed class RunCommand : HostCommand
{
    private const string Form = "Use: failover run ELECTION [options] -- PROGRAM [arguments]";

    // The parser cannot tell these two from settings, so they collect all words, and RunAsync separates them.
    private readonly Argument<string> _election = new("election") { Description = "The election whose leader runs the program." };

    private readonly Argument<string[]> _program = new("program")
    {
        Description = "After --, the program and its arguments. It gets FAILOVER_ELECTION, FAILOVER_TERM and FAILOVER_MEMBER.",
    };

    private readonly Option<string?> _advertise =
        Parsers.Text("--advertise", "The address at which clients reach the program. [Failover:AdvertisedAddress]", 500, "address");

    private readonly Option<string?> _policy = Parsers.Word(
        "--policy",
        "The promotion policy. Use the same on all members. Default: automatic.",
        PromotionPolicy.AutomaticName,
        PromotionPolicy.OperatorApprovedName,
        PromotionPolicy.WithinLimitsName);

    private readonly Option<bool?> _automaticHandover = new("--automatic-handover")
    {
        Description = "With a policy that needs approval: a graceful stop or a drain hands over without it. Failures still need it.",
        HelpName = "true|false",
    };

    private readonly Option<TimeSpan?> _grace = Parsers.Duration(
        "--grace",
        $"The time between SIGTERM and SIGKILL in a planned stop. Default: {DurationText.Format(RunOptions.DefaultGrace)}.",
        TimeSpan.Zero,
        TimeSpan.FromMinutes(30));

    private readonly Option<string?> _onExit = Parsers.Word(
        "--on-exit",
        "What happens if the program exits: this member resigns (the default), restarts it, or stops with its exit code.",
        "resign",
        "restart",
        "stop");

    public RunCommand()
        : base(
            "run",
            "Runs a program only while this member is the leader of an election. The program is stopped before its successor starts, " +
            "unless it cannot be killed or its host is paused, so fence its writes with FAILOVER_TERM. " +
            "Pass any setting as --Failover:Key=value.",
            "none",
            new Example(
                "run dispatcher --join localhost:7101 --advertise http://localhost:9000 -- python3 server.py",
                "Joins the cluster of 'failover serve' as a non-voting member."),
            new Example(
                "run dispatcher --member n1 --members n1=shop1:7101,n2=shop2:7101,n3=shop3:7101 --data /var/lib/failover " +
                "--Failover:TrustNetwork=true -- ./server",
                "Runs one of three voters on a private network. On other networks, configure Failover:Tls instead."))
    {
        Arguments.Add(_election);
        Arguments.Add(_program);
        foreach (var option in new Option[] { _advertise, _policy, _automaticHandover, _grace, _onExit })
        {
            Options.Add(option);
        }
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var afterDashes = call.Parse.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash).Skip(1);
        string[] command = [.. afterDashes.Select(token => token.Value)];
        string? election = null;
        var settings = SettingArguments.Read(
            call.Parse,
            call.Parse.GetValue(_program)!.Prepend(call.Get(_election)).SkipLast(command.Length),
            word => election = election is null
                ? word.Trim()
                : throw CliException.Usage($"Unexpected argument: {UsageErrors.HideValue(word)}. Put -- before the program.", Form));
        Check(election, command);
        var run = new RunOptions
        {
            Election = election!,
            Command = [ProgramFile.Find(command[0]), .. command[1..]],
            AdvertisedAddress = call.Get(_advertise),
            Policy = call.Get(_policy),
            AutomaticHandover = call.Get(_automaticHandover),
            Grace = call.Get(_grace) ?? RunOptions.DefaultGrace,
            OnExit = call.Get(_onExit) switch
            {
                null => null,
                "restart" => ServiceFailureAction.Restart,
                "stop" => ServiceFailureAction.StopHost,
                _ => ServiceFailureAction.ResignAndQuarantine,
            },
        };

        await HostAsync(call, ReadOptions(call, settings) with { Run = run }, cancellationToken);
        if (run.FinalExit is not { } exit)
        {
            ThrowIfFailed();
        }
        else if (exit.Code != 0)
        {
            throw new CliException(exit.Code, $"The program {exit.Description}.");
        }
    }

    private static void Check(string? election, string[] command)
    {
        if (election is null || command is [] or ["", ..])
        {
            throw CliException.Usage($"The {(election is null ? "election" : "program")} is missing.", Form);
        }

        if (!NameSyntax.IsValid(election))
        {
            throw CliException.Usage($"<election>: '{election}' is not a valid name; use 1 to 100 letters, digits, '-', '_' or '.'.");
        }
    }
}
