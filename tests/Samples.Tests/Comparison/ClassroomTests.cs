using System.Net;
using Comparison.Experiments;
using Comparison.Faults;
using Comparison.Phones;
using Comparison.Serving;
using TaskDispatch.Records;

namespace Samples.Tests.Comparison;

/// <summary>Joining and voting with a phone.</summary>
public sealed class ClassroomTests
{
    private static readonly IPAddress Here = IPAddress.Parse("192.0.2.1");
    private static readonly Ballot Question = new("approval", Request: 1, Revision: 1);

    private readonly Classroom _classroom = new();
    private readonly long _openedAt = BootClock.NowNanoseconds;

    [Fact]
    public void A_majority_of_the_connected_phones_decides_with_one_vote_each()
    {
        var phones = Enumerable.Range(0, 4).Select(_ => Join()).ToArray();
        var visits = phones.Select(Enter).ToArray();
        Assert.Equal(4, _classroom.Present);

        Assert.True(Vote(phones[0], true));
        Assert.True(Vote(phones[1], true));
        Assert.False(Vote(phones[1], true));
        Assert.Null(Count(Question).Decision);
        Assert.True(Vote(phones[2], true));
        Assert.True(Count(Question).Decision);
        Assert.Null(Count(Question with { Revision = 2 }).Decision);
        Assert.True(_classroom.TryBeginExecution(Question));
        Assert.False(_classroom.TryBeginExecution(Question));
        Assert.Equal(3, _classroom.Reactions.Count);

        Array.ForEach(visits, visit => visit.Dispose());
        Assert.Equal(0, _classroom.Present);
    }

    [Fact]
    public void Equal_votes_are_a_tie_once_every_phone_has_voted()
    {
        var phones = Enumerable.Range(0, 4).Select(_ => Join()).ToArray();
        Array.ForEach(phones, phone => Enter(phone));
        Assert.False(Count(Question).IsTie);

        Vote(phones[0], true);
        Vote(phones[1], false);
        Assert.Equal((false, 3), (Count(Question).IsTie, Count(Question).Needed));

        Vote(phones[2], true);
        Vote(phones[3], false);
        Assert.Equal((true, null), (Count(Question).IsTie, Count(Question).Decision));
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 2)]
    public void A_minority_does_not_decide_while_the_other_phones_sleep_or_reload(int size, int approvals)
    {
        var phones = Enumerable.Range(0, size).Select(_ => Join()).ToArray();
        var visits = phones.Select(Enter).ToArray();
        var expected = new Tally(approvals, Reject: 0, Wait: 0, Voters: size);

        Array.ForEach(visits[approvals..], visit => visit.Dispose());
        Array.ForEach(phones[..approvals], phone => Vote(phone, true));
        Assert.Equal(expected, Count(Question));
        Assert.Null(expected.Decision);

        using var reloaded = Enter(phones[^1]);
        Assert.Equal(expected, Count(Question));
    }

    [Fact]
    public void A_phone_that_leaves_counts_in_every_revision_of_the_request_but_not_in_the_next_request()
    {
        using var awake = Enter(Join());
        Enter(Join()).Dispose();

        Assert.Equal(2, Count(Question with { Revision = 2 }).Voters);
        Assert.Equal(1, _classroom.Count(Question with { Request = 2 }, openedAt: BootClock.NowNanoseconds + 1).Voters);
    }

    [Fact]
    public void A_phone_with_too_many_connections_loses_the_oldest_and_remains_one_voter()
    {
        var (awake, sleepy) = (Join(), Join());
        using var other = Enter(awake);
        Vote(awake, true);
        List<int> aborted = [];

        var connections = Enumerable.Range(0, Classroom.MaxConnectionsPerPhone + 2)
            .Select(index => _classroom.Enter(sleepy, abort: () => aborted.Add(index))!)
            .ToArray();

        Assert.Equal([0, 1], aborted);
        foreach (var connection in connections)
        {
            Assert.Equal(new Tally(Approve: 1, Reject: 0, Wait: 0, Voters: 2), Count(Question));
            connection.Dispose();
        }

        Assert.Equal(1, _classroom.Present);
    }

    [Fact]
    public async Task The_report_counts_only_the_last_vote_of_each_phone_in_the_operator_approved_cluster()
    {
        await using var stage = new Stage([]) { Classroom = _classroom };
        stage.Experiments.Begin(LessonPath.Steps[0], isSurprise: false, seconds: 12, new Dictionary<string, double>(), now: 0);
        var (steady, doubtful) = (Join(), Join());
        Assert.True(Vote(steady, true));
        Assert.True(Vote(doubtful, true));
        Assert.True(_classroom.TryVote(steady, Question with { Revision = 2 }, Choice.Approve, BootClock.NowNanoseconds));
        Assert.True(_classroom.TryVote(doubtful, Question with { Revision = 2 }, Choice.Reject, BootClock.NowNanoseconds));
        Assert.Equal((1, 1, 0), Counted());

        Assert.True(_classroom.TryVote(steady, Question with { Request = 2 }, Choice.Reject, BootClock.NowNanoseconds));
        Assert.True(_classroom.TryVote(steady, Question with { Mode = "limits" }, Choice.Wait, BootClock.NowNanoseconds));
        Assert.Equal((0, 2, 0), Counted());

        (int Approve, int Reject, int Wait) Counted() => stage.Today().Select(row => (row.Approve, row.Reject, row.Wait)).Single();
    }

    [Fact]
    public void Waiting_decides_nothing_and_can_be_changed()
    {
        var phones = Enumerable.Range(0, 3).Select(_ => Join()).ToArray();
        Assert.All(phones, phone => Assert.True(Vote(phone, Choice.Wait)));
        Assert.Equal(new Tally(Approve: 0, Reject: 0, Wait: 3, Voters: 3), Count(Question));
        Assert.Null(Count(Question).Decision);
        Assert.Empty(_classroom.Reactions);

        Assert.True(Vote(phones[0], true));
        Assert.False(Vote(phones[0], Choice.Wait));
        Assert.True(Vote(phones[1], true));
        Assert.True(Count(Question).Decision);
    }

    [Fact]
    public void Without_the_code_a_phone_can_do_nothing()
    {
        Assert.False(Vote("somebody", true));
        Assert.Null(_classroom.Enter("somebody", abort: () => { }));
        for (var attempt = 0; attempt < 10; attempt++)
        {
            Assert.Equal((null, "That is not the code on the projector."), _classroom.Join("no code", Here));
        }

        // Only the address that guesses codes is blocked.
        Assert.Equal((null, "Too many wrong codes. Wait a minute."), _classroom.Join(_classroom.Code, Here));
        Assert.NotNull(_classroom.Join($" {_classroom.Code} ", IPAddress.Loopback).Phone);
    }

    [Fact]
    public async Task Starting_over_removes_the_results_votes_and_predictions_of_a_rehearsal()
    {
        await using var stage = new Stage([]) { Classroom = _classroom };
        var phone = Join();
        stage.Experiments.Begin(LessonPath.Steps[0], isSurprise: false, seconds: 12, new Dictionary<string, double>(), now: 0);
        Assert.True(Vote(phone, true));
        Assert.True(stage.TryPredict("kill-leader", phone, "automatic", Guess.None));
        Assert.Equal(1, Assert.Single(stage.Today()).Approve);

        Assert.True(await stage.TryStartOverAsync(TestContext.Current.CancellationToken));

        Assert.Empty(stage.Today());
        Assert.Empty(_classroom.Reactions);
        Assert.Empty(stage.Question.Answers);
        Assert.True(_classroom.HasJoined(phone));
    }

    private Tally Count(Ballot ballot) => _classroom.Count(ballot, _openedAt);

    private string Join() => _classroom.Join(_classroom.Code, Here).Phone!;

    private IDisposable Enter(string phone) => _classroom.Enter(phone, abort: () => Assert.Fail("The connection was aborted."))!;

    private bool Vote(string phone, bool approves) => Vote(phone, approves ? Choice.Approve : Choice.Reject);

    private bool Vote(string phone, Choice choice) => _classroom.TryVote(phone, Question, choice, BootClock.NowNanoseconds);
}
