using System.Text.Json;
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
    public void Each_experiment_has_its_own_late_writes_and_its_state_of_the_fence()
    {
        _stage.Experiments.SetFence(isOn: false);
        Run(FaultKind.HangLeader, from: 10, until: 15);
        _automatic.TotalLateWrites = new LateWrites(Accepted: 1, Rejected: 0);
        _stage.Experiments.SetFence(isOn: true);
        Run(FaultKind.HangLeader, from: 20, until: 25);
        _automatic.TotalLateWrites = new LateWrites(Accepted: 1, Rejected: 1);

        // Preparing the next experiment does not change the finished one.
        _stage.Experiments.SetFence(isOn: false);

        Assert.Equal(
            [(false, new LateWrites(1, 0)), (true, new LateWrites(0, 1))],
            At(30).Results.Select(result => (result.HasFence, result.Modes[0].LateWrites)));
    }

    [Fact]
    public void Turning_the_fence_off_during_a_fault_marks_its_result()
    {
        Begin(FaultKind.HangLeader, at: 10);
        _stage.Experiments.SetFence(isOn: false);
        _stage.Experiments.SetFence(isOn: true);

        Assert.False(At(11).Results[0].HasFence);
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
    }

    [Fact]
    public async Task A_freeze_and_a_partition_look_the_same_until_the_class_has_decided()
    {
        await using var other = new ExperimentTests();

        // A frozen leader stops at once, and a partitioned one works until its lease expires.
        var frozen = Surprise(FaultKind.HangLeader, "frozen", stopsAt: 10.1);
        var partitioned = other.Surprise(FaultKind.CutLeader, "partitioned", stopsAt: 12.5);

        Assert.Equal(frozen, partitioned);
        Assert.Equal([true, false], At(15).Columns.Select(column => column.IsCovered));
        Assert.Equal(2, At(15).Columns[1].VacantSeconds);
    }

    [Fact]
    public void A_surprise_stays_hidden_after_its_fault_has_ended_and_is_revealed_by_the_decision()
    {
        Surprise(FaultKind.HangLeader, "frozen", stopsAt: 10.1);
        _stage.Experiments.End(isEarly: false, Time(25));
        Assert.Equal("Surprise", At(26).Results[0].Title);

        Lead(_approval, "n2", term: 2, at: 27);

        var snapshot = At(28);
        Assert.Equal("Freeze the leader", snapshot.Results[0].Title);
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

    [Fact]
    public void A_fencing_experiment_without_a_late_write_is_marked()
    {
        Run(FaultKind.HangLeader, from: 10, until: 15);
        _stage.Experiments.SetFence(isOn: false);
        Run(FaultKind.HangLeader, from: 20, until: 25);
        Assert.False(At(25.5).Results[1].LacksLateWrite);
        _stage.Experiments.SetFence(isOn: true);
        Run(FaultKind.HangLeader, from: 30, until: 35);
        Run(FaultKind.HangLeader, from: 40, until: 45);
        _automatic.TotalLateWrites = new LateWrites(Accepted: 0, Rejected: 1);

        Assert.Equal([false, true, true, false], At(50).Results.Select(result => result.LacksLateWrite));
    }

    [Fact]
    public void Predictions_can_be_changed_until_the_experiment_starts_and_are_scored_when_it_has_ended()
    {
        Assert.True(_stage.TryPredict("kill-leader", "one", "automatic", Guess.None));
        Assert.True(_stage.TryPredict("kill-leader", "one", "automatic", Guess.UnderOneSecond));
        Assert.True(_stage.TryPredict("kill-leader", "other", "automatic", Guess.OverFiveSeconds));
        Assert.False(_stage.TryPredict("hang-leader", "one", "automatic", Guess.None));

        _stage.Experiments.Begin(FaultCatalog.All[0], isSurprise: false, 12, new Dictionary<string, double>(), Time(10), _stage.Question);
        Replace(_automatic, from: 10, until: 10.2);
        Assert.Null(At(11).Results[0].Modes[0].Guesses);
        _stage.Experiments.End(isEarly: false, Time(22));

        Assert.Equal([new Guesses(Right: 1, All: 2), new Guesses(0, 0)], At(23).Results[0].Modes.Select(mode => mode.Guesses));
    }

    [Fact]
    public async Task Yes_or_no_predictions_are_scored_by_what_happened_and_the_totals_outlast_a_reset()
    {
        foreach (var (at, seconds) in new[] { (10, 15), (100, 60) })
        {
            _stage.Ask(FaultCatalog.Of(FaultKind.HangLeader), seconds);
            Assert.True(_stage.TryAnswer("hang-leader", "one", isYes: true));
            Assert.False(_stage.TryPredict("hang-leader", "one", "automatic", Guess.None));
            _stage.Experiments.Begin(_stage.Question!.Fault, false, seconds, new Dictionary<string, double>(), Time(at), _stage.Question);
            Replace(_automatic, from: at, until: at + 3);
            Assert.Null(At(at + 4).Results[^1].Conclusion);
            _stage.Experiments.End(isEarly: false, Time(at + seconds));
        }

        Assert.Equal([new Guesses(0, 1), new Guesses(1, 1)], At(200).Results.Select(result => result.Guesses));
        Assert.DoesNotContain("\"one\"", JsonSerializer.Serialize(At(200)), StringComparison.Ordinal);
        Assert.True(await _stage.TryStartOverAsync(TestContext.Current.CancellationToken));
        Assert.Equal(new Guesses(Right: 1, All: 2), Predictions.TotalOf(_stage, "one"));
    }

    [Theory]
    [InlineData(12, false)]
    [InlineData(14, true)]
    public void Two_leaders_are_reported_only_if_the_old_one_acted_after_its_successor_began(double lastAct, bool answer)
    {
        Run(FaultKind.CutLeader, from: 10, until: 15);
        _automatic.Ledger.Add([Line(RecordKind.Act, "n1", term: 1, lastAct)]);
        Replace(_automatic, from: 12.5, until: 13);

        Assert.Equal(answer, At(20).Results[0].Answer);
    }

    [Theory]
    [InlineData("hang-leader")]
    [InlineData("cut-leader")]
    [InlineData("kill-coordinator")]
    [InlineData("lose-majority")]
    public void A_fault_that_had_no_effect_answers_nothing(string fault)
    {
        Run(FaultCatalog.All.Single(info => info.Key == fault).Kind, from: 10, until: 10.1);

        var conclusion = At(20).Results[0].Conclusion!;

        Assert.Null(conclusion.Answer);
        Assert.Contains("Run it again", conclusion.Text, StringComparison.Ordinal);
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
        Assert.Empty(muchLater.Columns[1].Vacancies);
    }

    [Fact]
    public void The_report_compares_seconds_shows_who_was_right_and_excludes_disturbed_results()
    {
        Begin(FaultKind.KillLeader, at: 10, isSurprise: true);
        Replace(_automatic, from: 10, until: 10.5);
        Replace(_approval, from: 10, until: 82);
        _stage.Experiments.End(isEarly: false, Time(25));
        Run(FaultKind.KillCoordinator, from: 100, until: 106);
        Replace(_approval, from: 101, until: 105);

        var today = _stage.Experiments.Results(votes: [], Time(110));
        var report = ReportPage.WithClass(PageFiles.Read("report/finished.html"), "", today, reactions: []);

        string[] inOrder =
        [
            "<b>72 s</b>", "right in 1 of 1 surprise", "<b>0.5 s</b>", "<svg", "Surprise: Kill the leader", "Right: it had crashed",
            "Disturbed, not in the totals",
        ];
        var positions = inOrder.Select(text => report.IndexOf(text, StringComparison.Ordinal)).ToArray();
        Assert.DoesNotContain(-1, positions);
        Assert.Equal(positions.Order(), positions);
    }

    public async ValueTask DisposeAsync()
    {
        await _stage.DisposeAsync();
        await _automatic.DisposeAsync();
        await _approval.DisposeAsync();
    }

    private static long Time(double seconds) => (long)(seconds * 1e9);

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
    private string Surprise(FaultKind fault, string note, double stopsAt)
    {
        Begin(fault, at: 10, isSurprise: true);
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
        _approval.State.Update([JsonSerializer.Deserialize<JsonElement>("""{ "elections": [{ "term": 1 }] }""")], Time(13));
        return JsonSerializer.Serialize(At(15));
    }

    private void Begin(FaultKind fault, double at, bool isSurprise = false) =>
        _stage.Experiments.Begin(FaultCatalog.Of(fault), isSurprise, seconds: 15, new Dictionary<string, double>(), Time(at));

    private void Run(FaultKind fault, double from, double until)
    {
        Begin(fault, from);
        _stage.Experiments.End(isEarly: false, Time(until));
    }

    private Snapshot At(double seconds) => Snapshot.Of(_stage, Time(seconds));
}
