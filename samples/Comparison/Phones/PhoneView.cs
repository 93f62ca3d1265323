using System.Text.Json;
using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Serving;

namespace Comparison.Phones;

/// <summary>What the phones show at one instant. The part that is the same for all of them is computed only once.</summary>
internal sealed class PhoneView
{
    private readonly Classroom _classroom;
    private readonly Question _question;
    private readonly Cluster[] _clusters;
    private readonly string _shared;

    /// <summary>Derives the view from the projector's snapshot, so that both always show the same experiment.</summary>
    public PhoneView(Stage stage, Classroom classroom, Question question, Snapshot snapshot, long now)
    {
        (_classroom, _question) = (classroom, question);
        var result = !question.IsOpen && snapshot.Results is [.., var latest] ? latest : null;
        var experiment = result is null ? null : snapshot.Window?.Experiment;
        _clusters =
        [
            .. stage.Columns.Select(column => new Cluster(
                column.Mode.Key, column.State.Request, experiment is null ? null : Outcome.Of(column, experiment, now))),
        ];
        var shared = new
        {
            snapshot.Phones?.Present,
            question.Fault.Key,
            Title = result?.Title ?? question.Fault.TitleWith(question.Seconds),
            question.Fault.Setup,
            question.Fault.Asks,
            question.Fault.IsYesOrNo,
            question.IsOpen,
            IsSecret = result is { IsSecret: true },
            IsDisturbed = result is { IsDisturbed: true },
            result?.Conclusion,
            Columns = _clusters.Select((cluster, index) => new
            {
                cluster.Mode,
                snapshot.Columns[index].Title,
                Request = cluster.Request?.Body,
                Tally = cluster is { Ballot: { } ballot, Request.SeenAt: var openedAt } ? classroom.Count(ballot, openedAt) : null,
                snapshot.Columns[index].Rejections,
                cluster.Last,
                result?.Modes[index].Verdict,
                WithoutLeaderSeconds = result?.Conclusion is null ? (double?)null : result.Modes[index].WithoutLeaderSeconds,
            }),
        };
        _shared = JsonSerializer.Serialize(shared, JsonSerializerOptions.Web);
    }

    /// <summary>Returns the shared part together with one phone's own predictions and votes.</summary>
    public string ToJson(string phone)
    {
        var own = new
        {
            IsYes = _question.YesOrNo.TryGetValue(phone, out var isYes) ? isYes : (bool?)null,
            Columns = _clusters.Select(cluster => new
            {
                Guess = _question.Answers.TryGetValue((phone, cluster.Mode), out var guess) ? guess : (Guess?)null,
                Vote = VoteOf(phone, cluster),
                HasVotedOnRequest = cluster.Request is { } request && _classroom.HasVoted(cluster.Mode, request.Number, phone),
            }),
        };
        return $$"""{"lesson":{{_shared}},"own":{{JsonSerializer.Serialize(own, JsonSerializerOptions.Web)}}}""";
    }

    private Vote? VoteOf(string phone, Cluster cluster) => cluster switch
    {
        { Ballot: { } ballot } => _classroom.Own(ballot, phone),
        { Last: { } last } => _classroom.Last(cluster.Mode, last.Began, phone),
        _ => null,
    };

    private sealed record Cluster(string Mode, OpenRequest? Request, Outcome? Last)
    {
        public Ballot? Ballot { get; } = Request is null ? null : Ballot.Of(Mode, Request);
    }
}
