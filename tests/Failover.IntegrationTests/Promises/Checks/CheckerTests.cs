namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Each checker accepts a correct history, and rejects the same history with one fault.</summary>
public sealed class CheckerTests
{
    private const string Acme = "manual-2~acme";

    private static readonly DateTimeOffset Noon = DateTimeOffset.UnixEpoch.AddHours(12);
    private static readonly Vacancy Lasting = new(Acme, Noon) { Observed = NotificationChecker.Deadline, LastSeen = Noon.AddSeconds(20) };
    private static readonly Notification Report = new(Noon.AddSeconds(2), "a", "nobody-leads") { Elections = [Acme] };
    private static readonly Notification Resolution = new(Noon.AddSeconds(21), "b", "leads-again") { Elections = [Acme], Ends = ["a"] };
    private static readonly Problem Ended = new("nobody-leads", Acme, Noon) { Ended = Noon.AddSeconds(20) };
    private static readonly Consent Alice = new("alice", "[1]", []) { Plan = "drain n1", Groups = new() { ["manual-2"] = ["n2"] } };
    private static readonly Consent Bob = Alice with { Actor = "bob", Reason = "[2]" };
    private static readonly AuditLedger NoRecords = new([]);

    private static readonly WorkloadState Converged = new(
        Workload.Of("manual-0")!,
        ["manual-0~a", "manual-0~b"],
        ["manual-0~a", "manual-0~b"],
        new Dictionary<string, string> { ["manual-0~a"] = "n1", ["manual-0~b"] = "n2" })
    {
        Hosts = ["n1", "n2"],
    };

    [Fact]
    public void A_lasting_vacancy_needs_a_later_notification_that_names_it()
    {
        Assert.Empty(NotificationChecker.FindUnreported([Lasting], [Report]));
        Assert.Empty(NotificationChecker.FindUnreported([Lasting with { Observed = TimeSpan.FromSeconds(1) }], []));
        Assert.Single(NotificationChecker.FindUnreported([Lasting], [Report with { At = Noon.AddSeconds(-1) }]));
        Assert.Single(NotificationChecker.FindUnreported([Lasting], [Report with { Elections = ["manual-2~other"] }]));
        Assert.Single(NotificationChecker.FindUnreported([Lasting with { Request = 7 }], [Report]));
    }

    [Fact]
    public void A_lost_majority_needs_a_notification_that_has_not_been_resolved()
    {
        var outage = Lasting with { Election = null };
        var early = new Notification(Noon.AddSeconds(-9), "m", "no-majority");
        Assert.Empty(NotificationChecker.FindUnreported([outage], [early]));
        Assert.Single(NotificationChecker.FindUnreported([outage], [early, early with { Event = "majority-again" }, Report]));
    }

    [Fact]
    public void A_resolution_must_follow_its_notification_unless_a_new_coordinator_inherited_it()
    {
        var inherited = Lasting with { LastSeen = Noon.AddMinutes(2) };
        Assert.Empty(NotificationChecker.FindStrayResolutions([Lasting], [Report, Resolution], hasCoordinatorChanged: false));
        Assert.Empty(NotificationChecker.FindStrayResolutions([inherited], [Resolution], hasCoordinatorChanged: true));
        Assert.Single(NotificationChecker.FindStrayResolutions([inherited], [Resolution, Report], hasCoordinatorChanged: false));
        Assert.Single(NotificationChecker.FindStrayResolutions([Lasting], [Resolution], hasCoordinatorChanged: true));
    }

    [Fact]
    public void A_truncated_notification_covers_only_the_elections_after_its_last()
    {
        var truncated = Report with { Elections = ["manual-2~a"], IsTruncated = true };
        Assert.Empty(NotificationChecker.FindUnreported([Lasting], [truncated]));
        Assert.Single(NotificationChecker.FindUnreported([Lasting], [truncated with { IsTruncated = false }]));
        Assert.Single(NotificationChecker.FindUnreported([Lasting], [truncated with { Elections = ["manual-2~b"] }]));
    }

    [Fact]
    public void A_notification_needs_a_recent_problem_of_its_kind_that_has_lasted_for_the_delay()
    {
        var delay = TimeSpan.FromSeconds(1);
        Assert.Empty(AlarmChecker.FindFalseAlarms([Report, Resolution], [Ended], delay));
        Assert.Single(AlarmChecker.FindFalseAlarms([Report with { At = Noon.AddSeconds(0.5) }], [Ended], delay));
        Assert.Single(AlarmChecker.FindFalseAlarms([Report with { At = Noon.AddMinutes(5) }], [Ended], delay));
        Assert.Single(AlarmChecker.FindFalseAlarms([Report], [Ended with { Event = "request-opened" }], delay));
        Assert.Single(AlarmChecker.FindFalseAlarms([Report], [Ended with { Subject = "manual-2~other" }], delay));
    }

    [Fact]
    public void Only_three_failures_justify_a_notification_about_failing_work()
    {
        var trail = new AuditTrailBuilder(Report.Elections[0]);
        Notification[] failing = [Report with { Event = "service-failing" }];
        trail.Promote("n1").Vacate(VacancyCause.ServiceFailed).Promote("n1").Vacate(VacancyCause.CrashConfirmed);
        trail.Promote("n1").Vacate(VacancyCause.Goodbye);
        Assert.Single(AlarmChecker.FindFalseAlarms(failing, trail.Ledger.FailingWork, TimeSpan.Zero));

        trail.Promote("n1").Vacate(VacancyCause.ServiceFailed);
        Assert.Empty(AlarmChecker.FindFalseAlarms(failing, trail.Ledger.FailingWork, TimeSpan.Zero));
    }

    [Fact]
    public void Only_six_losses_justify_a_notification_about_lost_leaders()
    {
        var trail = new AuditTrailBuilder(Acme);
        var failing = Report with { Event = "service-failing" };
        var losing = failing with { Id = "shop/leader-losses-cf7624f5" };
        for (var round = 0; round < 5; round++)
        {
            trail.Promote("n1").Vacate(VacancyCause.LeaseExpired).Promote("n1").Vacate(VacancyCause.CrashConfirmed);
        }

        Assert.Single(AlarmChecker.FindFalseAlarms([losing], [.. trail.Ledger.LeaderLosses, .. trail.Ledger.FailingWork], TimeSpan.Zero));

        trail.Promote("n1").Vacate(VacancyCause.Unhealthy);
        Assert.Empty(AlarmChecker.FindFalseAlarms([losing], trail.Ledger.LeaderLosses, TimeSpan.Zero));
        Assert.Single(AlarmChecker.FindFalseAlarms([failing], trail.Ledger.LeaderLosses, TimeSpan.Zero));
    }

    [Fact]
    public void A_notification_is_resolved_after_its_problem_unless_its_sender_has_stopped()
    {
        Assert.Empty(AlarmChecker.FindUnresolved([Report, Resolution], _ => true));
        Assert.Empty(AlarmChecker.FindUnresolved([Report], _ => false));
        Assert.Single(AlarmChecker.FindUnresolved([Report], _ => true));
        Assert.Single(AlarmChecker.FindUnresolved([Resolution, Report], _ => true));
        Assert.Empty(AlarmChecker.FindEarlyResolutions([Report, Resolution], [Ended]));
        Assert.Single(AlarmChecker.FindEarlyResolutions([Report, Resolution], [Ended with { Ended = Noon.AddSeconds(22) }]));
    }

    [Fact]
    public void A_first_vacancy_lasts_until_the_next_promotion_or_removal_of_its_election()
    {
        var trail = new AuditTrailBuilder(Acme).Promote("n1").Add("election-removed");
        var vacancy = new Problem("nobody-leads", Acme, trail.Now.AddSeconds(0.5));
        Assert.Null(trail.Add("paused").Ledger.FindEndOf(vacancy));

        var promotedAt = trail.Promote("n2").Now;
        Assert.Equal(promotedAt, trail.Add("election-removed").Ledger.FindEndOf(vacancy));
        Assert.Equal(trail.Now, trail.Ledger.FindEndOf(vacancy with { Began = promotedAt.AddSeconds(0.5) }));
        Assert.Null(trail.Ledger.FindEndOf(vacancy with { Subject = "manual-2~other" }));
    }

    [Fact]
    public void A_command_must_report_the_services_that_it_started_and_the_elections_that_still_wait()
    {
        var (ledger, run) = (AfterCrash().Promote("n2", Alice, Bob).Ledger, new ServiceRun(Acme, 2, "n2"));
        var (first, second) = (new CommandReport("[1]", "", 0) { Requested = 1, Waiting = 1 }, new CommandReport("[2]", "", 1));
        Assert.Null(ReportChecker.FindMismatch(first, ledger, [run], ["n2"]));
        Assert.Null(ReportChecker.FindMismatch(second, ledger, [run], ["n2"]));
        Assert.NotNull(ReportChecker.FindMismatch(first with { Waiting = 0 }, ledger, [run], ["n2"]));
        Assert.NotNull(ReportChecker.FindMismatch(first with { Promoted = 1 }, ledger, [run], ["n2"]));
        Assert.NotNull(ReportChecker.FindMismatch(second, ledger, [], []));
        Assert.NotNull(ReportChecker.FindMismatch(second with { Drained = "n1" }, ledger, [run], ["n1", "n2"]));
    }

    [Fact]
    public void A_successor_needs_the_approvals_of_enough_operators_who_really_sent_them()
    {
        Assert.Empty(FindUnapproved(AfterCrash().Promote("n2", Alice, Bob)));
        Assert.Single(FindUnapproved(AfterCrash().Promote("n2", Alice, Alice)));
        Assert.Single(FindUnapproved(AfterCrash().Promote("n2", Alice, Bob with { Actor = "carol" })));
        Assert.Single(ApprovalChecker.FindUnapproved([new ServiceRun(Acme, 2, "n2")], AfterCrash().Ledger, []));
    }

    [Fact]
    public void The_last_leader_may_return_unless_it_was_rejected()
    {
        Assert.Empty(FindUnapproved(AfterCrash().Promote("n1")));
        Assert.Single(FindUnapproved(AfterCrash().Add("request-rejected", "n1", Alice).Promote("n1")));
    }

    [Fact]
    public void A_key_that_returns_is_a_new_election_only_if_no_request_was_open_or_an_operator_removed_it()
    {
        Assert.Empty(FindUnapproved(AfterCrash().Add("election-removed").Promote("n2")));
        Assert.Empty(FindUnapproved(AfterCrash().Add("request-opened").Add("election-removed", by: Alice).Promote("n2")));
        var rejoined = AfterCrash().Add("request-opened").Add("election-removed").Promote("n2");
        Assert.Equal([$"the promotion of n2 in term 2 of {Acme} had 0 of 2 approvals"], FindUnapproved(rejoined));
        Assert.Single(rejoined.Ledger.WrongRetirements);
    }

    [Fact]
    public void A_plan_covers_only_its_successors()
    {
        var ledger = new AuditTrailBuilder(Acme).Promote("n1").Resign(Bob).Promote("n2", Alice, Bob).Ledger;
        Assert.Empty(PlanChecker.FindUncovered(ledger, [Alice, Bob]));
        Assert.Single(PlanChecker.FindUncovered(ledger, [Alice with { Drained = "n3" }, Bob]));
        var violation = Assert.Single(PlanChecker.FindUncovered(ledger, [Alice with { Groups = new() { ["manual-2"] = ["n3"] } }, Bob]));
        Assert.Contains("in the name of alice", violation, StringComparison.Ordinal);
    }

    [Fact]
    public void A_plan_binds_a_single_election_to_its_term()
    {
        var planned = new Consent("alice", "[1]", [new("single-1", 1, "n2")]) { Plan = "drain n1" };
        var ledger = new AuditTrailBuilder("single-1").Promote("n1").Resign(planned).Promote("n2", planned).Ledger;
        Assert.Empty(PlanChecker.FindUncovered(ledger, [planned]));
        Assert.Single(PlanChecker.FindUncovered(ledger, [planned with { Moves = [new("single-1", 7, "n2")] }]));
    }

    [Fact]
    public void A_plan_covers_no_vacancy_after_a_crash() =>
        Assert.Equal(2, PlanChecker.FindUncovered(AfterCrash().Promote("n2", Alice, Bob).Ledger, [Alice, Bob]).Count());

    [Fact]
    public void An_approval_does_not_serve_a_second_drain()
    {
        var trail = new AuditTrailBuilder(Acme).Promote("n1").Resign(Bob).Promote("n2", Alice, Bob);
        var completedAt = trail.Now;
        trail.Resign(Bob).Promote("n2", Alice, Bob);
        Assert.Empty(PlanChecker.FindUncovered(trail.Ledger, [Alice, Bob]));
        Assert.Single(PlanChecker.FindUncovered(trail.Ledger, [Alice with { CompletedAt = completedAt }, Bob]));
    }

    [Fact]
    public void An_undeclared_key_must_disappear_unless_something_keeps_it()
    {
        var state = Converged with { Existing = [.. Converged.Existing, "manual-0~gone"] };
        Assert.Empty(ConvergenceChecker.FindDifferences(Converged, NoRecords, []));
        Assert.Empty(ConvergenceChecker.FindDifferences(state, new AuditTrailBuilder("manual-0~gone").Add("paused").Ledger, []));
        Assert.Empty(ConvergenceChecker.FindDifferences(state with { HasLostProcess = true }, NoRecords, []));
        Assert.Single(ConvergenceChecker.FindDifferences(state, NoRecords, []));
    }

    [Fact]
    public void Exactly_the_declared_keys_must_exist_and_be_served()
    {
        var unserved = Converged with { Served = new Dictionary<string, string> { ["manual-0~a"] = "n1" } };
        Assert.Empty(ConvergenceChecker.FindDifferences(unserved, new AuditTrailBuilder("manual-0~b").Add("paused").Ledger, []));
        Assert.Single(ConvergenceChecker.FindDifferences(unserved with { AwaitingApproval = ["manual-0~b"] }, NoRecords, []));
        Assert.Single(ConvergenceChecker.FindDifferences(Converged with { Existing = ["manual-0~a"] }, NoRecords, []));
        var undeclared = Converged with { Declared = ["manual-0~a"], HasLostProcess = true };
        Assert.Single(ConvergenceChecker.FindDifferences(undeclared, NoRecords, []));
    }

    [Fact]
    public void Leaderships_that_balancing_may_move_must_be_spread()
    {
        var uneven = Converged with { Served = Converged.Declared.ToDictionary(election => election, _ => "n1") };
        Assert.Single(ConvergenceChecker.FindDifferences(uneven, NoRecords, []));
        Assert.Empty(ConvergenceChecker.FindDifferences(uneven with { Workload = Workload.Of("manual-1")! }, NoRecords, []));
    }

    [Theory]
    [InlineData(true, false, null, 0)]
    [InlineData(true, false, Acme, 5)]
    [InlineData(true, true, null, 5)]
    [InlineData(false, false, Acme, 3)]
    public void Each_state_has_exactly_one_correct_exit_code(bool hasSession, bool isRejected, string? unserved, int exitCode)
    {
        var run = new StatusCheckRun(0, "")
        {
            HasSession = hasSession,
            HasInvalidRegistration = isRejected,
            Unserved = unserved is null ? [] : [unserved],
        };
        Assert.Equal([exitCode], Enumerable.Range(0, 6).Where(code => ExitCodeChecker.FindMismatch(run with { ExitCode = code }) is null));
    }

    private static AuditTrailBuilder AfterCrash() => new AuditTrailBuilder(Acme).Promote("n1").Vacate(VacancyCause.CrashConfirmed);

    private static IEnumerable<string> FindUnapproved(AuditTrailBuilder trail) =>
        ApprovalChecker.FindUnapproved([], trail.Ledger, [Alice, Bob]);
}
