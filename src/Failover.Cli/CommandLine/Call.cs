namespace Failover.Cli.CommandLine;

/// <summary>One invocation of a verb: what was given, whom to ask, where to print.</summary>
internal sealed class Call(ParseResult parse, CliHost host, ClusterClient client, Printer printer, GlobalOptions options)
{
    public ParseResult Parse { get; } = parse;

    public CliHost Host { get; } = host;

    public ClusterClient Client { get; } = client;

    public Printer Printer { get; } = printer;

    /// <summary>What was given of the options that every verb has.</summary>
    public GlobalOptions Options { get; } = options;

    /// <summary>How long to wait in all.</summary>
    public TimeSpan Timeout => Get(Options.Timeout) ?? ((Verb)Parse.CommandResult.Command).DefaultTimeout;

    public TimeProvider Clock => Host.Clock;

    public bool IsJson => Printer.IsJson;

    public T? Get<T>(Option<T> option) => Parse.GetValue(option);

    public string Get(Argument<string> argument) => Parse.GetValue(argument) ?? "";

    /// <summary>The command line to use next.</summary>
    public string Repeat(params (string Option, string? Value)[] changes) => RepeatedLine.Of(Parse, changes);

    /// <summary>
    /// The cluster as a member has it that is connected to it; as a cut-off one has it, where no other answers.
    /// </summary>
    public async Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken)
    {
        var first = await Client.GetAsync<ClusterStatus>("status", cancellationToken);
        for (var (status, others) = (first, Client.ServerCount - 1); ; others--)
        {
            if (status.HasSession || others == 0)
            {
                return status.HasSession ? status : first.WithOutageMarked();
            }

            Client.MoveOn();
            status = await Client.GetAsync<ClusterStatus>("status", cancellationToken);
        }
    }

    /// <summary>Reads the status for a command that displays part of it, and first reports an outage if there is one.</summary>
    public async Task<ClusterStatus> GetStatusAndWarnAsync(CancellationToken cancellationToken)
    {
        var status = await GetStatusAsync(cancellationToken);
        StatusView.Warn(Printer, status);
        return status;
    }

    /// <summary>
    /// Whether the caller sees every election. If not, records are left out of the audit trail, and a gap in it means nothing.
    /// </summary>
    public async Task<bool> SeesAllAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await Client.GetAsync<Permissions>("permissions", cancellationToken)).SeesAll;
        }
        catch (CliException error) when (error.Outcome == OperatorOutcome.NotFound)
        {
            // A member of an earlier release shows everything, and has no such route.
            return true;
        }
    }

    public Task<ElectionStatus> GetElectionAsync(string election, CancellationToken cancellationToken) =>
        Client.GetAsync<ElectionStatus>($"elections/{Uri.EscapeDataString(election)}", cancellationToken);
}
