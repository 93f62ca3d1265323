using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Measuring;
using Comparison.Modes;
using Comparison.Phones;
using Comparison.Serving;
using TaskDispatch.Records;

namespace Samples.Tests.Comparison;

/// <summary>What the page and the report show of an experiment. The clusters are not started; the tests supply their records.</summary>
public sealed class ExperimentTests : IAsyncDisposable
{
    private static readonly Dictionary<string, double> NoPredictions = [];

    private readonly Column _automatic = new(PromotionMode.Automatic, new Workload(1, 1));
    private readonly Column _approval = new(PromotionMode.Approval, new Workload(1, 1));
    private readonly Stage _stage;

    public ExperimentTests()
    {
        _stage = new Stage([_automatic, _approval]);
        Lead(_automatic, "n1", term: 1, at: 1);
        Lead(_approval, "n1", term: 1, at: 1);
    }

    [Fact]
    public void Each_fencing_experiment_has_its_own_late_writes_and_a_plain_freeze_shows_none()
    {
        Run(FaultKind.HangLeader, from: 2, until: 7);
        _automatic.Counter.LateWrites = new LateWrites(Accepted: 0, Rejected: 1);
        Run(LessonPath.WithoutFence, from: 10, until: 15);
        _automatic.Counter.LateWrites = new LateWrites(Accepted: 1, Rejected: 1);
        Run(LessonPath.WithFence, from: 20, until: 25);
        _automatic.Counter.LateWrites = new LateWrites(Accepted: 1, Rejected: 2);

        var results = At(30).Results;

        Assert.Equal([default, new LateWrites(1, 0), new LateWrites(0, 1)], results.Select(result => result.Modes[0].LateWrites));
        Assert.Contains("done twice", results[1].Conclusion, StringComparison.Ordinal);
        Assert.Contains("rejected", results[2].Conclusion, StringComparison.Ordinal);
        Assert.All(results.Skip(1), result => Assert.Matches("An approved successor has the same risk", result.Conclusion));
    }

    [Fact]
    public void Next_follows_the_path_to_the_report_and_resumes_it_after_a_detour()
    {
        List<string> keys = [];
        for (var at = 10; At(at).Next is { } key; at += 20)
        {
            keys.Add(key);
            var step = LessonPath.Find(key)!;
            Begin(step == Surprise.Info ? FaultCatalog.Of(FaultKind.CutLeader) : step, at, isSurprise: step == Surprise.Info);
            Run(FaultKind.SlowLinks, from: at + 10, until: at + 11);
        }

        Assert.Equal(["kill-leader", "hang-leader", "fence-off", "fence-on", "cut-leader", "hang-coordinator", "surprise"], keys);
        Assert.Empty(FaultCatalog.All.Except(LessonPath.All));
        Assert.Equal(LessonPath.Steps, LessonPath.All.Where(fault => fault.IsInLesson));
    }

    [Fact]
    public void Run_waits_until_a_restarted_member_has_rejoined()
    {
        const string Obstacle = "Run waits until n2 has rejoined the Operator-approved cluster.";
        Report(_automatic, "n1", "n2", "n3");
        Report(_approval, "n1", "n3");

        Assert.Equal(Obstacle, At(10).Obstacle);
        Assert.Equal(Obstacle, _stage.Inject(LessonPath.Steps[0], isSurprise: false, TimeSpan.FromSeconds(1), NoPredictions));

        Report(_approval, "n1", "n2", "n3");
        Assert.Null(At(10).Obstacle);

        _approval.Ledger.Exited(LifeOf("n1", 1), Time(11));
        Assert.Equal("Run waits until the Operator-approved cluster has a leader.", At(12).Obstacle);
    }

    [Theory]
    [InlineData("kill-coordinator", "automatic", 0, false)]
    [InlineData("kill-coordinator", "automatic", 0.1, true)]
    [InlineData("kill-coordinator", "approval", 3.6, true)]
    [InlineData("stop-leader", "automatic", 0.3, false)]
    [InlineData("stop-leader", "automatic", 4.4, true)]
    [InlineData("stop-leader", "approval", 24, false)]
    [InlineData("restart-all", "automatic", 24, false)]
    public void A_vacancy_that_the_fault_does_not_explain_marks_the_result(string fault, string mode, double seconds, bool isDisturbed)
    {
        Run(FaultCatalog.All.Single(info => info.Key == fault).Kind, from: 10, until: 16);
        if (seconds > 0)
        {
            Replace(mode == "automatic" ? _automatic : _approval, from: 11, until: 11 + seconds);
        }

        Assert.Equal(isDisturbed, At(40).Results[0].IsDisturbed);
        Assert.Equal(isDisturbed, (bool?)PhoneAt(40, _stage.Question with { IsOpen = false })["lesson"]!["isDisturbed"]);
    }

    [Fact]
    public async Task A_short_freeze_and_a_long_partition_look_the_same_until_the_class_has_decided()
    {
        await using var other = new ExperimentTests();

        // A frozen leader stops at once, and a partitioned one works until its lease expires.
        var frozen = RunSurprise(FaultKind.HangLeader, "frozen", stopsAt: 10.1);
        var partitioned = other.RunSurprise(FaultKind.CutLeader, "partitioned", stopsAt: 12.5, seconds: 48);

        Assert.Equal(frozen, partitioned);
        Assert.Equal([true, false], At(15).Columns.Select(column => column.IsCovered));
        Assert.Equal(2, At(15).Columns[1].VacantSeconds);
    }

    [Fact]
    public void A_surprise_stays_hidden_after_its_fault_has_ended_and_is_revealed_by_the_decision()
    {
        RunSurprise(FaultKind.HangLeader, "frozen", stopsAt: 10.1);
        _stage.Experiments.End(isEarly: false, Time(25));
        Assert.Equal("Surprise", At(26).Results[0].Title);

        Lead(_approval, "n2", term: 2, at: 27);

        var snapshot = At(28);
        Assert.Equal("Surprise: Freeze the leader, 15\u00a0s", snapshot.Results[0].Title);
        Assert.Equal(new Verdict(IsRight: null, "Right if it is away for 30 s"), snapshot.Results[0].Modes[1].Verdict);
        Assert.DoesNotContain(snapshot.Columns, column => column.IsCovered);
    }

    [Theory]
    [InlineData(true, 15, "Wrong: back within 30 s")]
    [InlineData(true, 60, "Right: away for over 30 s")]
    [InlineData(false, 15, "Right: back within 30 s")]
    [InlineData(false, 60, "Wrong: away for over 30 s")]
    public void A_surprise_is_scored_by_the_rule_for_false_promotions(bool promotes, double frozenFor, string verdict)
    {
        Begin(FaultKind.HangLeader, at: 10, isSurprise: true);
        _approval.Ledger.Frozen(LifeOf("n1", 1), Time(10));
        Lead(_approval, promotes ? "n2" : "n1", term: 2, at: promotes ? 14 : 10 + frozenFor);
        _approval.Ledger.Add([Line(RecordKind.LeaderSeen, "n1", term: 2, at: 10 + frozenFor) with { Process = "n1-1-1", Leader = "n2" }]);

        var figures = At(80).Results[0].Modes[1];

        Assert.Equal(new Verdict(verdict.StartsWith("Right", StringComparison.Ordinal), verdict), figures.Verdict);
        Assert.Equal(promotes && frozenFor <= 30 ? 1 : 0, figures.FalsePromotions);
    }

    [Theory]
    [InlineData("hang-leader", true, 42, "Right: due back after 42 s", 0)]
    [InlineData("cut-leader", true, 42, "Right: due back after 42 s", 0)]
    [InlineData("hang-leader", true, 18, "Wrong: back within 30 s", 1)]
    [InlineData("kill-leader", true, 18, "Right: it had crashed", 0)]
    [InlineData("hang-leader", false, 42, "No verdict: fault ended early", 0)]
    [InlineData("hang-leader", false, 18, "No verdict: fault ended early", 0)]
    [InlineData("kill-leader", false, 42, "Wrong: it had crashed", 0)]
    public void A_surprise_that_was_ended_early_is_judged_by_its_drawn_duration(
        string fault, bool promotes, int seconds, string verdict, int falsePromotions)
    {
        _stage.Experiments.Begin(LessonPath.Find(fault)!, isSurprise: true, seconds, NoPredictions, Time(10));
        _approval.Ledger.Frozen(LifeOf("n1", 1), Time(10));
        OpenAndCloseRequest(number: 1, at: 13);
        Lead(_approval, promotes ? "n2" : "n1", term: 2, at: promotes ? 14 : 17);
        _stage.Experiments.End(isEarly: true, Time(16));
        if (fault != "kill-leader")
        {
            _approval.Ledger.Add([Line(RecordKind.LeaderSeen, "n1", term: 2, at: 17) with { Process = "n1-1-1", Leader = "n2" }]);
        }

        var result = At(18).Results[0];

        Assert.EndsWith($", {seconds}\u00a0s, ended early", result.Title, StringComparison.Ordinal);
        Assert.Equal((verdict, falsePromotions), (result.Modes[1].Verdict?.Text, result.Modes[1].FalsePromotions));
        var outcome = PhoneAt(18, _stage.Question with { IsOpen = false })["lesson"]!["columns"]![1]!["last"]!;
        Assert.Equal(falsePromotions > 0, (bool)outcome["isFalse"]!);

        // The plot leaves no room for the rest of the drawn duration.
        Assert.InRange(At(100).Window!.To, 12, 13);
    }

    [Theory]
    [InlineData("hang-leader", 31, false, "Wrong: away for over 30 s")]
    [InlineData("cut-leader", 31, false, "Wrong: away for over 30 s")]
    [InlineData("hang-leader", 29, null, "No verdict: fault ended early")]
    public void Waiting_is_judged_by_the_absence_until_the_teacher_ended_the_surprise(
        string fault, int endedAfter, bool? isRight, string verdict)
    {
        _stage.Experiments.Begin(LessonPath.Find(fault)!, isSurprise: true, seconds: 48, NoPredictions, Time(10));
        _approval.Ledger.Frozen(LifeOf("n1", 1), Time(10));
        _stage.Experiments.End(isEarly: true, Time(10 + endedAfter));
        Lead(_approval, "n1", term: 2, at: 50);

        Assert.Equal(new Verdict(isRight, verdict), At(60).Results[0].Modes[1].Verdict);
    }

    [Fact]
    public void A_surprise_that_was_ended_before_any_vacancy_reports_why_it_has_no_verdict()
    {
        Begin(FaultKind.CutLeader, at: 10, isSurprise: true);
        _stage.Experiments.End(isEarly: true, Time(11));

        Assert.Equal(new Verdict(IsRight: null, "No verdict: fault ended early"), At(12).Results[0].Modes[1].Verdict);
    }

    [Fact]
    public void A_request_keeps_its_opening_time_if_one_response_omits_it()
    {
        OpenAndCloseRequest(number: 1, at: 11);

        _approval.State.Update([Parse("""{ "elections": [{ "request": { "number": 1, "revision": 2 } }] }""")], Time(12));

        Assert.Equal(Time(11), _approval.State.Request!.SeenAt);
    }

    [Theory]
    [InlineData(15, false, "was back after 15 s, so the automatic cluster’s promotion was false", 1)]
    [InlineData(15, true, "was due back after 15 s, so the automatic cluster’s promotion was false", 1)]
    [InlineData(60, true, "was due back after 60 s, so the automatic cluster was right", 0)]
    public void A_freeze_is_judged_by_its_selected_duration(int seconds, bool isEarly, string conclusion, int falsePromotions)
    {
        _stage.Experiments.Begin(FaultCatalog.Of(FaultKind.HangLeader), isSurprise: false, seconds, NoPredictions, Time(10));
        _automatic.Ledger.Frozen(LifeOf("n1", 1), Time(10));
        Lead(_automatic, "n2", term: 2, at: 13);
        _stage.Experiments.End(isEarly, Time(isEarly ? 16 : 25));
        _automatic.Ledger.Add([Line(RecordKind.LeaderSeen, "n1", term: 2, at: 25) with { Process = "n1-1-1", Leader = "n2" }]);

        var result = At(30).Results[0];

        Assert.Contains(conclusion, result.Conclusion, StringComparison.Ordinal);
        Assert.Equal(falsePromotions, result.Modes[0].FalsePromotions);
    }

    [Theory]
    [InlineData("hang-coordinator", 22)]
    [InlineData("hang-coordinator", 0)]
    [InlineData("hand-over-and-stop", 0)]
    public async Task A_failed_handover_marks_the_result_and_its_vacancy_is_counted(string fault, int vacantSeconds)
    {
        Begin(LessonPath.Find(fault)!, at: Now());

        // No member is running, so the handover fails.
        Assert.False((await _approval.HandOverAsync("a test", TestContext.Current.CancellationToken)).Done);
        var failed = Now() + 1;
        if (vacantSeconds > 0)
        {
            Replace(_approval, from: failed, until: failed + vacantSeconds);
        }

        // The other cluster's handover has succeeded.
        _stage.Experiments.Postpone(Time(failed + 5));
        _stage.Experiments.End(isEarly: false, Time(failed + 11));

        var result = At(failed + 30).Results[0];
        Assert.True(result.IsDisturbed);
        Assert.Equal(vacantSeconds, result.Modes[1].WithoutLeaderSeconds, precision: 3);
        Assert.Contains("the handover before the fault failed", result.Conclusion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(12, false)]
    [InlineData(20, true)]
    public void A_preparation_is_omitted_from_the_result_only_if_it_left_a_leader(double vacantUntil, bool isDisturbed)
    {
        Begin(FaultKind.HangCoordinator, at: 10);
        _approval.Ledger.Exited(LifeOf("n1", 1), Time(11));
        if (vacantUntil < 15)
        {
            Lead(_approval, "n2", term: 2, vacantUntil);
        }

        _stage.Experiments.Postpone(Time(15));
        Lead(_approval, "n2", term: 2, vacantUntil);

        Assert.Equal(isDisturbed, At(30).Results[0].IsDisturbed);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_conclusion_needs_its_question(bool isReplaced)
    {
        var at = 0;
        foreach (var fault in LessonPath.All)
        {
            at += 100;
            Begin(fault == Surprise.Info ? FaultCatalog.Of(FaultKind.HangLeader) : fault, at, isSurprise: fault == Surprise.Info);
            _stage.Experiments.End(isEarly: false, Time(at + 5));
            if (isReplaced)
            {
                Replace(_automatic, from: at + 1, until: at + 2);
            }

            Assert.DoesNotMatch(@"^(Yes|No|This time, yes)[.,:]|^Its? ", At(at + 10).Results[^1].Conclusion!);
        }
    }

    [Fact]
    public void A_phone_shows_its_last_vote_of_the_vacancy_and_none_of_an_earlier_one()
    {
        var classroom = new Classroom();
        var phone = classroom.Join(classroom.Code, IPAddress.Loopback).Phone!;
        var began = Now();
        Begin(FaultKind.FlapLeader, began);
        Assert.True(classroom.TryVote(phone, new Ballot("approval", Request: 1, Revision: 1), Choice.Approve, Time(began)));
        Assert.True(classroom.TryVote(phone, new Ballot("approval", Request: 1, Revision: 2), Choice.Reject, Time(began)));
        var voted = Now();
        OpenAndCloseRequest(number: 2, voted + 1);
        Replace(_approval, from: began, until: voted + 2);
        Assert.False((bool?)VoteAt(voted + 3)?["approves"]);

        OpenAndCloseRequest(number: 3, voted + 5);
        Replace(_approval, from: voted + 4, until: voted + 6);
        Assert.Null(VoteAt(voted + 7));

        JsonNode? VoteAt(double seconds)
        {
            var view = new PhoneView(_stage, classroom, _stage.Question with { IsOpen = false }, At(seconds), Time(seconds));
            return JsonNode.Parse(view.ToJson(phone))!["own"]!["columns"]![1]!["vote"];
        }
    }

    [Fact]
    public void A_fencing_experiment_without_a_late_write_asks_for_another_run()
    {
        Run(LessonPath.WithoutFence, from: 20, until: 25);

        Assert.Null(At(25.5).Results[0].Conclusion);
        Assert.StartsWith("No late write occurred", At(27).Results[0].Conclusion, StringComparison.Ordinal);
    }

    [Fact]
    public void Predictions_can_be_changed_but_only_for_the_selected_experiment()
    {
        Assert.True(_stage.TryPredict("kill-leader", "one", "automatic", Guess.None));
        Assert.True(_stage.TryPredict("kill-leader", "one", "automatic", Guess.UnderOneSecond));
        Assert.True(_stage.TryPredict("kill-leader", "other", "automatic", Guess.OverFiveSeconds));
        Assert.False(_stage.TryPredict("hang-leader", "one", "automatic", Guess.None));
        Assert.False(_stage.TryAnswer("kill-leader", "one", isYes: true));

        Assert.Equal([0, 1, 0, 1], At(5).Question.Guesses["automatic"]);
        Assert.DoesNotContain("\"one\"", JsonSerializer.Serialize(At(5)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_phone_shows_its_answer_beside_the_outcome_of_the_latest_run()
    {
        var freeze = FaultCatalog.Of(FaultKind.HangLeader);
        _stage.Ask(freeze, seconds: null);
        Assert.True(_stage.TryAnswer("hang-leader", "one", isYes: true));
        var question = _stage.Question.Close(freeze, 15);
        Run(freeze, from: 10, until: 25);
        Replace(_automatic, from: 10, until: 13);

        var phone = PhoneAt(30, question);
        Assert.Equal((true, At(30).Results[0].Conclusion), ((bool)phone["own"]!["isYes"]!, (string?)phone["lesson"]!["conclusion"]));

        Begin(freeze, at: 40);
        var again = PhoneAt(41, question.Close(freeze, 15));
        Assert.Equal((true, null), ((bool)again["own"]!["isYes"]!, (string?)again["lesson"]!["conclusion"]));

        var longer = PhoneAt(60, question.Select(freeze, 60));
        Assert.Equal(("Freeze the leader, 60\u00a0s", true), ((string)longer["lesson"]!["title"]!, (bool)longer["lesson"]!["isOpen"]!));
        Assert.Null(longer["own"]!["isYes"]);
    }

    [Fact]
    public void A_phone_shows_the_outcome_of_a_request_only_during_its_experiment()
    {
        var closed = _stage.Question with { IsOpen = false };
        Run(FaultKind.KillLeader, from: 10, until: 22);
        Replace(_approval, from: 10, until: 15);
        OpenAndCloseRequest(number: 1, at: 11);
        Assert.Equal("n2", (string?)PhoneAt(25, closed)["lesson"]!["columns"]![1]!["last"]!["member"]);

        Begin(FaultKind.HangCoordinator, at: 30);

        Assert.Null(PhoneAt(31, closed)["lesson"]!["columns"]![1]!["last"]);
    }

    [Theory]
    [InlineData(12, "There were never two leaders")]
    [InlineData(14, "Two leaders overlapped.")]
    public void Two_leaders_are_reported_only_if_the_old_one_acted_after_its_successor_began(double lastAct, string answer)
    {
        Run(FaultKind.CutLeader, from: 10, until: 15);
        _automatic.Ledger.Add([Line(RecordKind.Act, "n1", term: 1, lastAct)]);
        Replace(_automatic, from: 12.5, until: 13);

        Assert.StartsWith(answer, At(20).Results[0].Conclusion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hang-leader")]
    [InlineData("cut-leader")]
    [InlineData("kill-coordinator")]
    [InlineData("lose-majority")]
    public void A_fault_that_had_no_effect_answers_nothing(string fault)
    {
        Run(FaultCatalog.All.Single(info => info.Key == fault).Kind, from: 10, until: 10.1);

        Assert.StartsWith("The fault ended before it had any effect.", At(20).Results[0].Conclusion, StringComparison.Ordinal);
    }

    [Fact]
    public void The_lease_counts_down_once_its_renewal_is_overdue_except_in_a_surprise()
    {
        _approval.Ledger.Add([Line(RecordKind.LeaseRenewed, "n1", term: 1, at: 10) with { EndNanoseconds = Time(13) }]);

        Assert.Null(At(10.25).Columns[1].Countdown);
        Assert.Equal(new Countdown("n1", Seconds: 1.5, Duration: 3), At(11.5).Columns[1].Countdown);
        Assert.Null(At(13).Columns[1].Countdown);

        Begin(FaultKind.HangLeader, at: 10, isSurprise: true);
        Assert.Null(At(11.5).Columns[1].Countdown);
        Assert.Empty(At(11.5).Columns[1].Experiment!.Leases);
    }

    [Fact]
    public void The_plot_of_an_experiment_stays_after_the_clusters_have_recovered()
    {
        Run(FaultKind.KillLeader, from: 10, until: 22);
        Replace(_approval, from: 10, until: 30);

        var muchLater = At(1000);

        Assert.Equal((-4.0, 26.0, 12.0), (muchLater.Window!.From, muchLater.Window.To, muchLater.Window.FaultUntil));
        Assert.Equal([26, 6], Assert.Single(muchLater.Columns[1].Experiment!.Vacancies));
        Assert.Empty(muchLater.Columns[1].Live.Vacancies);
    }

    [Fact]
    public void The_report_compares_seconds_shows_who_was_right_and_excludes_disturbed_results_a_lost_majority_and_fencing()
    {
        Begin(FaultKind.KillLeader, at: 10, isSurprise: true);
        Replace(_automatic, from: 10, until: 10.5);
        Replace(_approval, from: 10, until: 82);
        _stage.Experiments.End(isEarly: false, Time(25));
        Run(FaultKind.KillCoordinator, from: 100, until: 106);
        Replace(_approval, from: 101, until: 105);
        Run(FaultKind.LoseMajority, from: 120, until: 128);
        Replace(_approval, from: 122, until: 129);
        Run(LessonPath.WithoutFence, from: 130, until: 137);
        Replace(_automatic, from: 130, until: 133);
        Run(LessonPath.WithFence, from: 140, until: 147);
        Replace(_automatic, from: 140, until: 143);

        var today = _stage.Experiments.Results(votes: [], Time(160));
        var report = ReportPage.WithClass(PageFiles.Read("report/finished.html"), "", today, reactions: []);

        string[] inOrder =
        [
            "<b>72 s</b>", "<b>0.5 s</b>", "<svg", "Surprise: Kill the leader", "Right: it had crashed",
            "Not in the totals: disturbed", "Not in the totals: no operator can affect it", "Not in the totals: it tests the fence",
        ];
        var positions = inOrder.Select(text => report.IndexOf(text, StringComparison.Ordinal)).ToArray();
        Assert.DoesNotContain(-1, positions);
        Assert.Equal(positions.Order(), positions);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_phone_can_distinguish_a_discarded_vote_from_a_new_request(int request, bool hasVoted)
    {
        var classroom = new Classroom();
        var phone = classroom.Join(classroom.Code, IPAddress.Loopback).Phone!;
        Assert.True(classroom.TryVote(phone, new Ballot("approval", Request: 1, Revision: 1), Choice.Approve, Time(10)));
        _approval.State.Update([Parse($$"""{ "elections": [{ "request": { "number": {{request}}, "revision": 2 } }] }""")], Time(11));

        var own = JsonNode.Parse(new PhoneView(_stage, classroom, _stage.Question, At(12), Time(12)).ToJson(phone))!["own"]!;

        Assert.Null(own["columns"]![1]!["vote"]);
        Assert.Equal(hasVoted, (bool)own["columns"]![1]!["hasVotedOnRequest"]!);
    }

    public async ValueTask DisposeAsync()
    {
        await _stage.DisposeAsync();
        await _automatic.DisposeAsync();
        await _approval.DisposeAsync();
    }

    private static long Time(double seconds) => (long)(seconds * 1e9);

    /// <summary>The current time in seconds, for tests of code that reads the clock itself.</summary>
    private static double Now() => BootClock.NowNanoseconds / 1e9;

    private static ProcessInstance LifeOf(string member, long term) => new(member, (int)term);

    private static void Lead(Column column, string member, long term, double at) =>
        column.Ledger.Add([Line(RecordKind.LeadershipBegan, member, term, at)]);

    private static RecordLine Line(RecordKind kind, string member, long term, double at) => new()
    {
        Kind = kind,
        Member = member,
        Process = $"{member}-1-{LifeOf(member, term).Id}",
        Term = term,
        AtNanoseconds = Time(at),
    };

    /// <summary>Ends the current leadership, and starts the next one on another member.</summary>
    private static void Replace(Column column, double from, double until)
    {
        var leader = column.Leader!;
        column.Ledger.Exited(leader.Instance, Time(from));
        Lead(column, leader.Instance.Member == "n1" ? "n2" : "n1", leader.Term + 1, until);
    }

    /// <summary>Runs a surprise until the class must decide, and returns the snapshot that the page receives.</summary>
    private string RunSurprise(FaultKind fault, string note, double stopsAt, double seconds = 15)
    {
        _stage.Experiments.Begin(FaultCatalog.Of(fault), isSurprise: true, seconds, NoPredictions, Time(10));
        foreach (var column in _stage.Columns)
        {
            column.Note("n1", note);
            column.Log.Add($"n1 was {note}");
            column.Ledger.Exited(LifeOf("n1", 1), Time(stopsAt));
            foreach (var second in Enumerable.Range(5, 11))
            {
                column.Work.Add(new WorkSample(Time(second), 20 * second, (long)(20 * Math.Min(second, stopsAt))));
            }
        }

        Lead(_automatic, "n2", term: 2, at: 13);
        _approval.State.Update([Parse("""{ "elections": [{ "term": 1 }] }""")], Time(13));
        var projector = At(15) with { ServerId = Guid.Empty };
        return JsonSerializer.Serialize(projector) + PhoneAt(15, new Question(Surprise.Info).Close(Surprise.Info, seconds));
    }

    private static JsonElement Parse(string json) => JsonSerializer.Deserialize<JsonElement>(json);

    /// <summary>Lets the given members report that n1 leads.</summary>
    private static void Report(Column column, params string[] members) => column.State.Update(
        [
            .. members.Select(member => Parse($$"""
                { "member": "{{member}}", "hasSession": true, "coordinator": "n3", "members": [],
                  "elections": [{ "term": 1, "leader": { "member": "n1" } }] }
                """)),
        ],
        Time(1));

    private void OpenAndCloseRequest(int number, double at)
    {
        _approval.State.Update([Parse($$"""{ "elections": [{ "request": { "number": {{number}}, "revision": 1 } }] }""")], Time(at));
        _approval.State.Update([Parse("""{ "elections": [] }""")], Time(at));
    }

    private void Begin(FaultKind fault, double at, bool isSurprise = false) => Begin(FaultCatalog.Of(fault), at, isSurprise);

    private void Begin(FaultInfo fault, double at, bool isSurprise = false) =>
        _stage.Experiments.Begin(fault, isSurprise, seconds: 15, NoPredictions, Time(at));

    private void Run(FaultKind fault, double from, double until) => Run(FaultCatalog.Of(fault), from, until);

    private void Run(FaultInfo fault, double from, double until)
    {
        Begin(fault, from);
        _stage.Experiments.End(isEarly: false, Time(until));
    }

    private Snapshot At(double seconds) => Snapshot.Of(_stage, _stage.Question, Time(seconds));

    private JsonNode PhoneAt(double seconds, Question question) =>
        JsonNode.Parse(new PhoneView(_stage, new Classroom(), question, At(seconds), Time(seconds)).ToJson("one"))!;
}
