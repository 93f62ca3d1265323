namespace Failover.Cli.Commands;

internal sealed class StatusCommand : CliCommand
{
    private readonly Option<bool> _check = new("--check")
    {
        Description =
            $"For monitoring: exit with code {Words.Number(ExitCode.ConditionNotMet)} if an election has no leader, its service keeps " +
            "failing or stays stuck, its configured policy is not in effect, a key source fails or a registration is rejected, or " +
            $"{Words.Number(ExitCode.Unreachable)} if no queried member is connected to the cluster. With --name, only those elections " +
            "are checked.",
    };

    private readonly Option<bool> _checkVoters = new("--check-voters")
    {
        Description =
            $"For monitoring: exit with code {Words.Number(ExitCode.ConditionNotMet)} if a voter is down, or the queried voter's " +
            "certificate has expired. Can be combined with --check.",
    };

    private readonly Option<bool> _all = new("--all") { Description = "List every election, partition and member." };
    private readonly SelectorOptions _selector;

    public StatusCommand()
        : base(
            "status",
            "Shows the state of the cluster. It lists totals, the cause of any vacancies, the worst elections, and the members.",
            new Example("status --server http://localhost:8080", "Queries one member."),
            new Example("status --state vacant --name 'orders*'", "Lists the matching elections that have no leader."),
            new Example("status --check", "Exits with a non-zero code if an election has no leader."),
            new Example("status --output json", "Prints JSON, using the servers in FAILOVER_SERVERS."))
    {
        _selector = new SelectorOptions(this, argument: null);
        Options.Add(_all);
        Options.Add(_check);
        Options.Add(_checkVoters);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var scope = call.IsJson ? _selector.ScopeOf(call).InFull() : _selector.ScopeOf(call) with { MaxElections = 0 };
        var (status, summary) = await StatusReport.ReadAsync(call, scope, call.Get(_all) && !call.IsJson, cancellationToken);

        // For a table, this only reports an unknown name or member.
        var selected = _selector.IsSet(call) ? _selector.Select(call, status) : null;
        if (call.IsJson)
        {
            call.Printer.Json(status with { Elections = selected ?? status.Elections }, FailoverJson.Default.ClusterStatus);
        }
        else
        {
            StatusView.Print(call.Printer, status, summary, _selector.WordsOf(call), call.Clock, call.Get(_all));
        }

        if (call.Get(_check) || call.Get(_checkVoters))
        {
            Check(call, status, summary);
        }
    }

    private static bool Names(ElectionSelector names, RejectedRegistration rejection) =>
        names.MatchesName(rejection.Name) || (NameSyntax.GroupOf(rejection.Name) is { } group && names.MatchesName(group));

    private static StuckService? FindStuckLeader(ElectionSelector names, ClusterStatus status)
    {
        return status.StuckServices.FirstOrDefault(stuck => stuck is { IsOverdue: true, HoldsLeadership: true } && IsNamed(stuck.Election));

        bool IsNamed(string election)
        {
            var sets = status.PartitionSets.ToDictionary(set => set.Name, set => new PartitionSet(set.Name, set.Count));
            var setOrGroup = NameSyntax.GroupOf(election) ?? PartitionSet.Find(sets, election)?.Set;
            return names.MatchesName(election) || (setOrGroup is not null && names.MatchesName(setOrGroup));
        }
    }

    private void Check(Call call, ClusterStatus status, StatusSummary summary)
    {
        if (status.Voters is not { } voters)
        {
            throw new CliException(ExitCode.Unreachable, "The leaders are unknown, because no queried member is connected to the cluster.")
            {
                Outcome = OperatorOutcome.Unavailable,
            };
        }

        // These three are checked first, because they may be the cause of a vacancy.
        var names = _selector.NamesOf(call);
        if (call.Get(_check) && status.RejectedRegistrations.FirstOrDefault(one => Names(names, one)) is { } rejection)
        {
            throw new CliException(ExitCode.ConditionNotMet, rejection.Describe()) { Election = rejection.Name };
        }

        if (call.Get(_check) && KnownNames.FindKeySourceProblem(names, status, KeySourceProblemKind.Failing) is { } failure)
        {
            throw new CliException(ExitCode.ConditionNotMet, failure);
        }

        if (call.Get(_check) && summary.FirstFailingByName is { RepeatedFailure: { } repeated } failing)
        {
            throw new CliException(ExitCode.ConditionNotMet, FailingWorkText.Describe(ElectionNames.Display(failing.Name), repeated))
            {
                Election = failing.Name,
                Next = [$"See its terms: failover elections {call.Printer.ArgumentsOf(failing.Name)}"],
            };
        }

        if (call.Get(_check) && summary.FirstVacantByName is { } first)
        {
            var others = summary.VacantByName == 1 ? "" : $"; also vacant: {CountText.Of(summary.VacantByName - 1, "other election")}";
            throw new CliException(ExitCode.ConditionNotMet, $"{ElectionView.Vacancy(first, call.Clock)}{others}.")
            {
                Election = first.Name,
                Next = [$"See why: failover explain {call.Printer.ArgumentsOf(first.Name)}"],
            };
        }

        if (call.Get(_check) && FindStuckLeader(names, status) is { } stuck)
        {
            throw new CliException(ExitCode.ConditionNotMet, StuckServiceText.Describe([stuck])) { Election = stuck.Election };
        }

        // An expired certificate is checked before a voter that is down, because a restart would not help.
        var now = call.Clock.GetUtcNow();
        var isVoter = status.Members.Any(member => member.Name == status.Member && !member.IsJoined);
        if (call.Get(_checkVoters) && isVoter && status.CertificateExpires is { } end && end <= now)
        {
            throw new CliException(ExitCode.ConditionNotMet, CertificateText.Describe(status.Member, end, now));
        }

        if (call.Get(_checkVoters) && VoterText.Warning(voters) is { } warning)
        {
            throw new CliException(ExitCode.ConditionNotMet, warning)
            {
                Next =
                [
                    "First read the voter's log. If its disk hangs (event 4020), fix the disk, because the voter cannot exit until then.",
                    "Otherwise restart the voter or, if it is lost, replace it: failover members replace --help",
                ],
            };
        }

        // Checked last, because the change may be waiting for a vacancy to end or for a voter to return.
        if (call.Get(_check) && summary.PendingPolicyByName is { } pending)
        {
            throw new CliException(ExitCode.ConditionNotMet, pending);
        }
    }
}
