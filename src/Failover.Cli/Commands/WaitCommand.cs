namespace Failover.Cli.Commands;

internal sealed class WaitCommand : CliCommand
{
    private const string ForLeader = "leader";
    private const string ForRequest = "request";
    private const string ForVacancy = "vacancy";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly Argument<string> _election = Parsers.Election();
    private readonly Option<string?> _for = Parsers.Word(
        "--for",
        "The condition to wait for: a leader (the default), an open promotion request, or a vacancy.",
        ForLeader,
        ForRequest,
        ForVacancy);
    private readonly Option<string?> _member = Parsers.NameOption("--member", "With --for leader: wait until this member leads.");

    public WaitCommand()
        : base(
            "wait",
            "Waits for an election to reach a state. If --timeout (default: 2m) elapses first, " +
            $"exits with code {Words.Number(ExitCode.ConditionNotMet)}.",
            new Example("wait dispatcher --for leader --timeout 2m", "In a script, after a deployment."),
            new Example("wait dispatcher --member n2", "After a handover."),
            new Example("wait dispatcher --for request --timeout 1h", "Returns when a promotion needs approval."))
    {
        Arguments.Add(_election);
        Options.Add(_for);
        Options.Add(_member);
        Validators.Add(result =>
        {
            if (result.GetResult(_member) is not null && result.GetValue(_for) is not (null or ForLeader))
            {
                result.AddError("--member can be used only with --for leader.");
            }
        });
    }

    public override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var started = call.Clock.GetTimestamp();
        var hasReportedMissing = false;
        while (true)
        {
            var isLast = call.Clock.GetElapsedTime(started) >= call.Timeout;
            var (election, missing) = await FindAsync(call, isLast, cancellationToken);
            if (missing is not null && !hasReportedMissing)
            {
                // The name may also be misspelled, so show the suggestions now.
                call.Printer.Note($"Waiting for election {call.Get(_election)} to be created. {string.Join(' ', missing.Next)}");
                hasReportedMissing = true;
            }

            if (election is not null && IsMet(call, election) && await IsConnectedAsync(call, cancellationToken))
            {
                Print(call, election);
                return;
            }

            if (isLast && election is not null)
            {
                throw new CliException(
                    ExitCode.ConditionNotMet,
                    $"Timed out after {DurationText.Format(call.Timeout)}. {election.Name} now: " +
                    $"{ElectionView.Headline(election).Text}.")
                {
                    Election = election.Name,
                    Next = [election.Outage ?? $"See why: failover explain {ShellWords.Quote(election.Name)}"],
                };
            }

            await Task.Delay(PollInterval, call.Clock, cancellationToken);
        }
    }

    /// <summary>Returns the election, or why it is missing while the cluster starts or its candidates have not registered yet.</summary>
    private async Task<(ElectionStatus? Election, CliException? Missing)> FindAsync(
        Call call, bool isLast, CancellationToken cancellationToken)
    {
        try
        {
            return (await KnownNames.FindElectionAsync(call, call.Get(_election), cancellationToken), null);
        }
        catch (CliException error) when (!isLast && (error.ExitCode == ExitCode.Unreachable || error.Outcome == OperatorOutcome.NotFound))
        {
            return (null, error.Outcome == OperatorOutcome.NotFound ? error : null);
        }
    }

    private bool IsMet(Call call, ElectionStatus election) => (call.Get(_for) ?? ForLeader) switch
    {
        ForRequest => election.Request is not null,
        ForVacancy => election.Leader is null,
        _ => election.Leader is { } leader
            && (call.Get(_member) is not { } member || string.Equals(member, leader.Member, StringComparison.OrdinalIgnoreCase)),
    };

    /// <summary>Whether the responding member is connected to the cluster. A partitioned member returns stale state.</summary>
    private static async Task<bool> IsConnectedAsync(Call call, CancellationToken cancellationToken)
    {
        var status = await call.Client.GetFromAsync<ClusterStatus>(call.Client.Current, "status", cancellationToken);
        if (!status.HasSession)
        {
            call.Client.NextServer();
        }

        return status.HasSession;
    }

    private static void Print(Call call, ElectionStatus election)
    {
        if (call.IsJson)
        {
            call.Printer.Json(election, FailoverJson.Default.ElectionStatus);
            return;
        }

        call.Printer.Line(Piece.Strong(election.Name), ": ", ElectionView.Headline(election));
        if (election.Leader is null)
        {
            VacancyView.Print(call.Printer, election, call.Clock);
        }
    }
}
