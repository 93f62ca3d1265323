using System.Runtime.Versioning;
using System.Text.Json;
using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Phones;

namespace Comparison.Serving;

/// <summary>One cluster, as the page shows it.</summary>
internal sealed record ColumnSnapshot
{
    /// <summary>The time span of the plot.</summary>
    public const int PlotSeconds = 90;

    public required string Mode { get; init; }

    public required string Title { get; init; }

    public required string Says { get; init; }

    public required string? Leader { get; init; }

    public required long Term { get; init; }

    /// <summary>The duration of the current vacancy, or 0 if there is a leader.</summary>
    public required double VacantSeconds { get; init; }

    public required double WithoutLeaderSeconds { get; init; }

    public required int Promotions { get; init; }

    public required int FalsePromotions { get; init; }

    public required long Done { get; init; }

    public required long Waiting { get; init; }

    public required long Lost { get; init; }

    public required long RecordedTwice { get; init; }

    /// <summary>Results that a replaced leader recorded.</summary>
    public required int RecordedByReplaced { get; init; }

    /// <summary>Writes from replaced leaders that the database rejected.</summary>
    public required long RefusedWrites { get; init; }

    public required IReadOnlyList<MemberSnapshot> Members { get; init; }

    /// <summary>Tasks done in each second, the newest last.</summary>
    public required IReadOnlyList<double> PerSecond { get; init; }

    /// <summary>How long ago the newest of those seconds ended.</summary>
    public required double PerSecondAgo { get; init; }

    /// <summary>The vacancies in the plot: from and to, in seconds before now.</summary>
    public required IReadOnlyList<IReadOnlyList<double>> Vacancies { get; init; }

    /// <summary>The leaderships in the plot.</summary>
    public required IReadOnlyList<Leading> Led { get; init; }

    /// <summary>The votes within the plot's time span.</summary>
    public required IReadOnlyList<VoteSnapshot> Votes { get; init; }

    /// <summary>The promotion request with its evidence, as returned by the management API, or null.</summary>
    public required JsonElement? Request { get; init; }

    /// <summary>The members that can be promoted manually after all candidates were rejected, or null.</summary>
    public required IReadOnlyList<string>? Seat { get; init; }

    public required IReadOnlyList<Happening> Story { get; init; }

    /// <param name="column">The cluster.</param>
    /// <param name="classroom">The class with its phones, or null.</param>
    /// <param name="now">The instant, in nanoseconds.</param>
    /// <param name="isSecret">Whether the current fault must stay hidden.</param>
    [UnsupportedOSPlatform("windows")]
    public static ColumnSnapshot Of(Column column, Classroom? classroom, long now, bool isSecret)
    {
        const int StoryLines = 12;
        var vacancies = column.Ledger.Vacancies(column.CountedFrom, now);
        var leader = column.Leader;
        var counted = column.Counted;
        var coordinator = column.Status?.TryGetProperty("coordinator", out var found) == true ? found.GetString() : null;
        return new ColumnSnapshot
        {
            Mode = column.Mode.Key,
            Title = column.Mode.Title,
            Says = column.Mode.Says,
            Leader = leader?.Life.Member,
            Term = column.Ledger.Spans() is [.., var last] ? last.Term : 0,
            VacantSeconds = vacancies is [.., { After: null } open] ? open.Seconds : 0,
            WithoutLeaderSeconds = vacancies.Sum(vacancy => vacancy.Seconds),
            Promotions = vacancies.Count(vacancy => vacancy.IsPromotion),
            FalsePromotions = vacancies.Count(vacancy => vacancy.IsFalse(ExperimentFigures.FalseWithinSeconds)),
            Done = column.Done,
            Waiting = counted is null ? 0 : counted.Counts.Queued + counted.Counts.Assigned,
            Lost = counted?.Lost ?? 0,
            RecordedTwice = counted?.Counts.RecordedTwice ?? 0,
            RecordedByReplaced = column.RecordedByReplaced,
            RefusedWrites = column.RefusedWrites,
            Members =
            [
                .. column.Cluster.Names.Select(name => new MemberSnapshot(
                    name, column.Note(name) is { } note ? isSecret ? "gives no answer" : note : "running", name == leader?.Life.Member, name == coordinator)),
            ],
            PerSecond = column.Work.PerSecond(now, PlotSeconds),
            PerSecondAgo = now % 1_000_000_000 / 1e9,
            Vacancies =
            [
                .. vacancies.Where(vacancy => now - vacancy.Until < PlotSeconds * 1e9)
                    .Select(vacancy => (IReadOnlyList<double>)[(now - vacancy.Began) / 1e9, (now - vacancy.Until) / 1e9]),
            ],
            Led =
            [
                .. column.Ledger.Spans()
                    .Where(span => now - (span.Ended ?? now) < PlotSeconds * 1e9)
                    .Select(span => new Leading(span.Life.Member, span.Term, (now - span.Began) / 1e9, (now - (span.Ended ?? now)) / 1e9)),
            ],
            Votes = VotesOf(column, classroom, now),
            Request = column.Request?.Body,
            Seat = column.Seat,
            Story = [.. column.Happenings.Where(happening => !(isSecret && happening.IsOfFault)).TakeLast(StoryLines)],
        };
    }

    [UnsupportedOSPlatform("windows")]
    private static IReadOnlyList<VoteSnapshot> VotesOf(Column column, Classroom? classroom, long now)
    {
        if (classroom is null)
        {
            return [];
        }

        var open = column.Request is { } request ? classroom.Votes(new Ballot(column.Mode.Key, request.Number, request.Revision)) : [];
        return
        [
            .. classroom.Votes(column.Mode.Key)
                .Where(vote => now - vote.At < PlotSeconds * 1e9)
                .Select(vote => new VoteSnapshot((now - vote.At) / 1e9, vote.Approves, open.Contains(vote), vote.ReactionSeconds)),
        ];
    }
}
