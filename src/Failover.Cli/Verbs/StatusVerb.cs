namespace Failover.Cli.Verbs;

internal sealed class StatusVerb : Verb
{
    private readonly Option<bool> _check = new("--check")
    {
        Description =
            $"For monitoring: exit with code {Words.Number(ExitCode.NotSo)} if an election has no leader, " +
            $"or {Words.Number(ExitCode.Unreachable)} if no queried member is connected to the cluster.",
    };

    public StatusVerb()
        : base(
            "status",
            "Shows the elections and their leaders, the members, and any pending promotion requests.",
            new Example("status --server http://localhost:8080", "Queries one member."),
            new Example("status --check", "Exits with a non-zero code if an election has no leader."),
            new Example("status --output json", "Prints JSON, using the servers in FAILOVER_SERVERS."))
    {
        Options.Add(_check);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var status = await call.GetStatusAsync(cancellationToken);
        if (call.IsJson)
        {
            call.Printer.Json(status, FailoverJson.Default.ClusterStatus);
        }
        else
        {
            StatusView.Print(call.Printer, status, call.Clock);
        }

        if (call.Get(_check))
        {
            Check(status, call.Clock);
        }
    }

    private static void Check(ClusterStatus status, TimeProvider clock)
    {
        if (!status.HasSession)
        {
            throw new CliException(ExitCode.Unreachable, "The leaders are unknown, because no queried member is connected to the cluster.")
            {
                Outcome = OperatorOutcome.Unavailable,
            };
        }

        if (status.Elections.Where(election => election.Leader is null).ToArray() is [var first, ..] vacant)
        {
            var others = vacant.Length == 1 ? "" : $"; also vacant: {Words.Count(vacant.Length - 1, "other election")}";
            throw new CliException(ExitCode.NotSo, $"{ElectionView.Vacancy(first, clock)}{others}.")
            {
                Election = first.Name,
                Next = [$"See why: failover explain {ShellWords.Quote(first.Name)}"],
            };
        }
    }
}
