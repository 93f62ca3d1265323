using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>
/// Applies the checkers to the running cluster. It holds a state until the promised outcome arrives, so a slow machine only takes longer.
/// </summary>
internal sealed class Auditor(
    RandomCluster cluster, Application application, Observer observer, OperatorConsole console, Operators operators, Journal journal)
{
    /// <summary>At least a minute. Counting polls instead of time makes the limit grow when the machine stalls.</summary>
    private const int MaxPolls = 600;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The processes that had ended when operators last removed the undeclared elections.</summary>
    private HashSet<MemberInstance> _endedEarlier = [];
    private int _statusChecks;

    /// <summary>Whether a notification has covered more elections than it lists.</summary>
    public bool HasTruncatedNotification => console.Notifications.Any(notification => notification.IsTruncated);

    /// <summary>Polls for a state that an episode needs but that nothing promises. Returns false if it does not arrive.</summary>
    public static async Task<bool> TryWaitAsync(Func<bool> condition)
    {
        for (var poll = 0; poll < MaxPolls / 4; poll++)
        {
            if (condition())
            {
                return true;
            }

            await Task.Delay(PollInterval, TimeProvider.System);
        }

        return false;
    }

    /// <summary>Holds the current state until its vacancies are reported, and <c>status --check</c> agrees with it.</summary>
    public async Task HoldAsync()
    {
        await AwaitNotificationsAsync();
        await CheckStatusAsync(null);
        await CheckStatusAsync(Workload.All[_statusChecks++ % Workload.All.Count]);
    }

    /// <summary>Waits for the state that must follow the end of the faults, and then lets operators restore every election.</summary>
    public async Task SettleAsync()
    {
        await ExpectAsync("the elections converge once the faults end", ConvergeAsync);
        await HoldAsync();
        await RestoreAsync();
        await CheckStatusAsync(null);
        CheckHistory();
        await ExpectAsync(
            "every notification is resolved once its problem has ended",
            async () => await RestoreOnceAsync() ?? AlarmChecker.FindUnresolved(console.Notifications, IsResolutionDue).FirstOrDefault());
        CheckHistory();
    }

    /// <summary>Holds the current state until a notification about the subject is open.</summary>
    public Task AwaitNotificationAsync(string problemEvent, string subject) => ExpectAsync("every lasting problem is reported", () =>
    {
        var notifications = console.Notifications;
        var isOpen = notifications.Where(one => one.Event == problemEvent && one.Subjects.Contains(subject))
            .ExceptBy(notifications.SelectMany(one => one.Ends), one => one.Id)
            .Any();
        return Task.FromResult(isOpen ? null : $"no {problemEvent} for {subject} is open");
    });

    /// <summary>Holds the current state until the status reports every failing key source, and checks its advice.</summary>
    public Task CheckAdviceAsync() => ExpectAsync("a failing key source is reported, and no removal is advised", () =>
    {
        var status = application.Status;
        var unreported = application.Connected
            .SelectMany(_ => Workload.SourcedGroups, (replica, group) => (replica.Member.Name, Group: group))
            .Where(source => application.Sources.IsFailing(source.Name, source.Group))
            .Where(source => status?.KeySourceProblems.Any(one => one.Member == source.Name && one.Group == source.Group.Name) != true)
            .Select(source => $"the status lacks the failure of {source.Group.Name} on {source.Name}");
        var misadvised = (status?.Elections ?? [])
            .Where(election => $"{election.WhyVacant} {election.NextStep}".Contains("remove-election", StringComparison.Ordinal))
            .Where(election => Workload.Of(election.Name) is { } workload && application.HasFailingSource(workload))
            .Select(election => $"the status advises the removal of {election.Name}");
        return Task.FromResult(application.Connected.Count() < RandomCluster.Names.Count
            ? "a member has no session"
            : unreported.Concat(misadvised).FirstOrDefault());
    });

    /// <summary>Waits for the services that a command has reported. A command that failed reports nothing.</summary>
    public Task CheckReportAsync(CommandReport? report) => ExpectAsync(
        "approve and drain report what then runs",
        () => Task.FromResult(report is null
            ? null
            : ReportChecker.FindMismatch(report, observer.ReadLedger(), application.Runs, application.FindServed().Values)));

    /// <summary>Lets operators approve, resume and remove until exactly the declared elections exist, and all are served.</summary>
    public async Task RestoreAsync()
    {
        var ended = cluster.Instances.Where(member => !member.IsRunning).ToHashSet();
        await ExpectAsync("operators can restore every election", RestoreOnceAsync);
        _endedEarlier = ended;
    }

    public Task CheckStatusAsync(Workload? workload) => ExpectAsync("status --check fails exactly when the manual says", async () =>
    {
        var replica = application.Connected.FirstOrDefault() ?? application.Replicas.Last(replica => replica.Member.IsRunning);
        var run = await console.CheckStatusAsync(replica.Operations, workload);
        var status = replica.Operations.Status;
        var served = application.FindServed().Keys.Concat(RandomCluster.Elections.Where(IsHeldByAnyMember));
        var selected = status.Elections.Select(election => election.Name).Where(name => workload is null || Workload.Of(name) == workload);
        var mismatch = ExitCodeChecker.FindMismatch(run with
        {
            HasSession = status.HasSession,
            Unserved = [.. selected.Except(served)],
            HasInvalidRegistration = application.IsSpareMisconfigured && (workload is null || workload == Application.MisconfiguredSet),
            HasFailingSource = Workload.SourcedGroups.Where(application.HasFailingSource).Any(group => (workload ?? group) == group),
        });
        MarkIf(mismatch is null && run.ExitCode == 0, Situation.StatusCheckPassed);
        MarkIf(mismatch is null && run.ExitCode == 3, Situation.StatusCheckUnreachable);
        MarkIf(mismatch is null && run.ExitCode == 5, Situation.StatusCheckFailed);
        return mismatch;
    });

    /// <summary>Adds the coverage marks that the whole history shows.</summary>
    public void MarkHistory()
    {
        var guarded = observer.ReadLedger().Promotions.Where(promotion => Workload.Of(promotion.Election)?.Approvals > 0).ToArray();
        MarkIf(guarded.Any(promotion => promotion.ApprovalsNeeded == 1), Situation.PromotedByOneOperator);
        MarkIf(guarded.Any(promotion => promotion.ApprovalsNeeded == 2), Situation.PromotedByTwoOperators);
        MarkIf(guarded.Any(promotion => promotion.IsReturn), Situation.LeaderReturned);
        var events = console.Notifications.Select(notification => notification.Event).ToHashSet();
        MarkIf(events.Contains("nobody-leads"), Situation.VacancyReported);
        MarkIf(events.Contains("request-opened"), Situation.RequestReported);
        MarkIf(events.Contains("leads-again"), Situation.NotificationResolved);
    }

    private bool IsHeldByAnyMember(string election) => cluster.Running.Any(member => member.LeadershipOf(election) is { IsHeld: true });

    /// <summary>
    /// A <c>service-failing</c> is resolved at once by a removal, but otherwise only after a term has lasted for minutes, which
    /// <see cref="FailingWork.FailingWorkPromiseTests"/> and <see cref="FailingWork.OrdinaryMonthTests"/> check in virtual time.
    /// </summary>
    private bool IsResolutionDue(Notification notification)
    {
        if (notification.Event != "service-failing")
        {
            return IsSenderRunning(notification);
        }

        var existing = application.Status?.Elections.Select(election => election.Name) ?? [];
        if (notification.ProblemEvent == Problem.LeaderLosses)
        {
            return IsSenderRunning(notification) && !observer.ReadLedger().LeaderLosses.Any(problem => existing.Contains(problem.Subject));
        }

        var mayStillFail = observer.ReadLedger().FailingWork.Select(problem => problem.Subject).Intersect(existing);
        return IsSenderRunning(notification) && mayStillFail.All(name => Workload.Of(name) != Workload.Of(notification.Subjects[0]));
    }

    private bool IsSenderRunning(Notification notification) => application.Replicas.Any(
        replica => replica.IsAlive && replica.Member.Name == notification.Member && replica.CreatedAt <= notification.At);

    private Task AwaitNotificationsAsync()
    {
        observer.Observe(TimeSpan.Zero);
        var began = TimeProvider.System.GetUtcNow();
        return ExpectAsync("every lasting vacancy is reported", () =>
        {
            // A vacancy that begins later is not awaited, or a broken key that keeps failing could prolong the wait forever.
            var (vacancies, notifications) = (observer.ReadVacancies(), console.Notifications);
            var waiting = vacancies.Where(one => one.IsOpen && one.Began <= began)
                .FirstOrDefault(one => !NotificationChecker.IsCovered(one, notifications));
            ReportFirst("every lasting vacancy is reported", NotificationChecker.FindUnreported(vacancies, notifications));
            return Task.FromResult(waiting?.ToString());
        });
    }

    private void CheckHistory()
    {
        // The order matters: each list must be at least as recent as those that refer to it.
        var (runs, vacancies, notifications) = (application.Runs.ToArray(), observer.ReadVacancies(), console.Notifications);
        var (ledger, consents) = (observer.ReadLedger(), operators.Consents);
        ReportFirst("every lasting vacancy is reported", NotificationChecker.FindUnreported(vacancies, notifications));
        ReportFirst(
            "every resolution ends a notification",
            NotificationChecker.FindStrayResolutions(vacancies, notifications, ledger.HasCoordinatorChanged));
        var problems = observer.ReadProblems();
        ReportFirst(
            "every notification reports a problem that existed",
            AlarmChecker.FindFalseAlarms(notifications, problems, Application.NobodyLeadsFor));
        ReportFirst("no vacancy is resolved while it lasts", AlarmChecker.FindEarlyResolutions(notifications, problems));
        ReportFirst("nobody leads without the required approvals", ApprovalChecker.FindUnapproved(runs, ledger, consents));
        ReportFirst("an operator's approval is used only for its plan", PlanChecker.FindUncovered(ledger, consents));
        ReportFirst("a key that operators must decide on is kept", ledger.WrongRetirements);
    }

    private async Task<string?> ConvergeAsync()
    {
        await cluster.StartMissingAsync();
        if (application.Status is not { } status || application.Connected.Count() < RandomCluster.Names.Count)
        {
            return "a member has no session";
        }

        if (status.Members.FirstOrDefault(member => member.Drained is not null) is { } drained)
        {
            await operators.SendAsync(note => new OperatorCommand.UndrainMember(drained.Name, note));
            return $"{drained.Name} is drained";
        }

        var (served, ledger, consents) = (application.FindServed(), observer.ReadLedger(), operators.Consents);
        var difference = Workload.All.Select(workload => StateOf(workload, status, served))
            .SelectMany(state => ConvergenceChecker.FindDifferences(state, ledger, consents))
            .FirstOrDefault();
        if (difference is null)
        {
            MarkKeptKeys(status, ledger);
        }

        return difference;
    }

    private WorkloadState StateOf(Workload workload, ClusterStatus status, Dictionary<string, string> served)
    {
        var elections = status.Elections.Where(election => Workload.Of(election.Name) == workload).ToArray();
        var hosts = application.HostsOf(workload);
        return new WorkloadState(
            workload,
            application.DeclaredBy(workload),
            [.. elections.Select(election => election.Name)],
            served.Where(service => Workload.Of(service.Key) == workload).ToDictionary())
        {
            Hosts = hosts,
            AwaitingApproval = [.. elections.Where(election => election.Request?.Candidate is not null).Select(election => election.Name)],
            HasLostProcess = cluster.Instances.Except(_endedEarlier).Any(member => !member.IsRunning && hosts.Contains(member.Name)),
        };
    }

    private async Task<string?> RestoreOnceAsync()
    {
        if (await ConvergeAsync() is { } difference)
        {
            return difference;
        }

        var (declared, served) = (Workload.All.SelectMany(application.DeclaredBy).ToHashSet(), application.FindServed());
        var neglected = (application.Status?.Elections ?? [])
            .Where(election => Workload.Of(election.Name) is not null && (election.Pause is not null || !served.ContainsKey(election.Name)))
            .ToArray();
        await Task.WhenAll(neglected.Select(election => election switch
        {
            { Name: var name } when !declared.Contains(name) => operators.SendAsync(note => new OperatorCommand.RemoveElection(name, note)),
            { Pause: not null } => operators.SendAsync(note => new OperatorCommand.ResumeElection(election.Name, note)),
            _ => operators.ApproveAsync(election),
        }));
        return neglected is [var first, ..] ? $"{first.Name} is paused, undeclared or not served: {first.WhyVacant}" : null;
    }

    private void MarkKeptKeys(ClusterStatus status, AuditLedger ledger)
    {
        var existing = status.Elections.Select(election => election.Name);
        var kept = existing.Except(Workload.All.SelectMany(application.DeclaredBy)).Select(ledger.FactsOf).ToArray();
        MarkIf(kept.Any(facts => facts.IsPaused), Situation.KeyKeptByPause);
        MarkIf(kept.Any(facts => facts.HasOperatorPolicy), Situation.KeyKeptByPolicy);
        MarkIf(kept.Any(facts => facts.AwaitsOperator), Situation.KeyKeptForOperator);
    }

    /// <summary>Polls until there is no difference, and reports the last one otherwise. Does nothing after a finding.</summary>
    private async Task ExpectAsync(string rule, Func<Task<string?>> findDifference)
    {
        for (var poll = 1; !journal.HasFindings && await findDifference() is { } difference; poll++)
        {
            if (poll == MaxPolls)
            {
                journal.Report(rule, difference);
            }

            await Task.Delay(PollInterval, TimeProvider.System);
        }
    }

    private void ReportFirst(string rule, IEnumerable<string> violations)
    {
        if (violations.FirstOrDefault() is { } violation)
        {
            journal.Report(rule, violation);
        }
    }

    private void MarkIf(bool isReached, Situation situation)
    {
        if (isReached)
        {
            journal.Marks.Enqueue(situation.ToString());
        }
    }
}
