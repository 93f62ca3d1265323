namespace Failover.Cli.Commands;

internal sealed class WaitCommand : CliCommand
{
    private const string ForLeader = "leader";
    private const string ForRequest = "request";
    private const string ForVacancy = "vacancy";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly SelectorOptions _selector;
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
            "Waits for elections to reach a state. If --timeout (default: 2m) elapses first, " +
            $"exits with code {Words.Number(ExitCode.ConditionNotMet)}.",
            new Example("wait dispatcher --for leader --timeout 2m", "In a script, after a deployment."),
            new Example("wait dispatcher --member n2", "After a handover."),
            new Example("wait orders", "Until every partition of orders has a leader."),
            new Example("wait dispatcher --for request --timeout 1h", "Returns when a promotion needs approval."))
    {
        _selector = new SelectorOptions(this, Parsers.Election());
        SelectorOptions.Omit(this, _member.Name);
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

    public override TimeSpan DefaultTimeout(ParseResult parse) => TimeSpan.FromMinutes(2);

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        switch (await WaitAsync(call, cancellationToken))
        {
            case Selection.One one:
                Print(call, one.Election);
                break;
            case Selection.Several several:
                Print(call, several.Elections);
                break;
        }
    }

    /// <summary>Polls until all elections meet the condition, also while the cluster starts or they are not registered yet.</summary>
    private async Task<Selection> WaitAsync(Call call, CancellationToken cancellationToken)
    {
        var started = call.Clock.GetTimestamp();
        Selection? selection = null;
        for (var hasReportedMissing = false; ; await Task.Delay(PollInterval, call.Clock, cancellationToken))
        {
            var isLast = call.Clock.GetElapsedTime(started) >= call.Timeout;
            try
            {
                selection = selection is Selection.Several earlier
                    ? await ReadAgainAsync(call, earlier, isLast, cancellationToken)
                    : await ReadAsync(call, cancellationToken);
            }
            catch (CliException error)
                when (!isLast && (error.ExitCode == ExitCode.Unreachable || error.Outcome == OperatorOutcome.NotFound))
            {
                if (error.Outcome == OperatorOutcome.NotFound && !hasReportedMissing)
                {
                    // The name may also be misspelled, so show the suggestions now.
                    call.Printer.Note($"Waiting for election {_selector.WordsOf(call)} to be created. {string.Join(' ', error.Next)}");
                    hasReportedMissing = true;
                }

                continue;
            }

            var elections = selection.Elections;
            ElectionStatus[] pending = [.. elections.Where(election => !IsMet(call, election))];
            if (pending.Length == 0 && (elections.Count != 1 || await IsConnectedAsync(call, cancellationToken)))
            {
                return selection;
            }

            if (isLast)
            {
                var first = pending.FirstOrDefault() ?? elections[0];
                var others = pending.Length > 1 ? $" Also waiting for {CountText.Of(pending.Length - 1, "other election")}." : "";
                throw new CliException(
                    ExitCode.ConditionNotMet,
                    $"Timed out after {DurationText.Format(call.Timeout)}. " +
                    $"{ElectionNames.Display(first.Name)} now: {ElectionView.Headline(first).Text}.{others}")
                {
                    Election = first.Name,
                    Next = [first.Outage ?? $"See why: failover explain {call.Printer.ArgumentsOf(first.Name)}"],
                };
            }
        }
    }

    private async Task<Selection> ReadAsync(Call call, CancellationToken cancellationToken)
    {
        var selection = await _selector.ReadAsync(call, ScopeOf(call), cancellationToken);
        return selection is Selection.Several { Status.Elections: [] }
            ? throw new CliException(ExitCode.Failed, "There are no elections yet.") { Outcome = OperatorOutcome.NotFound }
            : selection;
    }

    /// <summary>The selection is made once, because an election stops matching --state when it changes.</summary>
    private async Task<Selection> ReadAgainAsync(Call call, Selection.Several earlier, bool isLast, CancellationToken cancellationToken)
    {
        // One pending election is reason enough to keep waiting, and the whole selection can have many megabytes.
        if (!isLast
            && earlier.Elections.LastOrDefault(election => !IsMet(call, election)) is { } pending
            && await call.FindElectionAsync(pending.Name, cancellationToken) is { Outage: null } now
            && !IsMet(call, now))
        {
            return earlier;
        }

        var scope = ScopeOf(call);
        var status = await call.GetCurrentStatusAsync(scope with { Selector = scope.Selector with { State = null } }, cancellationToken);
        var names = earlier.Elections.Select(election => election.Name);
        return new Selection.Several(status, [.. status.Elections.IntersectBy(names, election => election.Name)]);
    }

    private StatusScope ScopeOf(Call call)
    {
        // The status keeps an election for each name, so with * it is empty only if the cluster has no election yet.
        var selector = _selector.ScopeOf(call).Selector;
        var scope = new StatusScope(selector.Names.Count == 0 ? selector with { Names = ElectionSelector.All.Names } : selector);
        return call.IsJson ? scope.InFull() : scope;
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
        var route = $"status{StatusScope.NoElections.ToQuery()}";
        var status = await call.Client.GetFromAsync<ClusterStatus>(call.Client.Current, route, cancellationToken);
        if (!status.HasSession)
        {
            call.Client.NextServer();
        }

        return status.HasSession;
    }

    private static void Print(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        if (call.IsJson)
        {
            call.Printer.Json(elections, FailoverJson.Default.IReadOnlyListElectionStatus);
        }
        else if (elections.Count == 0)
        {
            call.Printer.Line("No election matches the filter.");
        }
        else
        {
            ElectionGrid.Summarize(call.Printer, elections);
        }
    }

    private static void Print(Call call, ElectionStatus election)
    {
        if (call.IsJson)
        {
            call.Printer.Json(election, FailoverJson.Default.ElectionStatus);
            return;
        }

        call.Printer.Line(Piece.Election(election.Name), ": ", ElectionView.Headline(election));
        if (election.Leader is null)
        {
            VacancyView.Print(call.Printer, election, call.Clock);
        }
    }
}
