using System.Text.Json;
using Comparison.Columns;
using Comparison.Modes;
using Comparison.Phones;
using Comparison.Replaying;

namespace Comparison.Serving;

/// <summary>One cluster, as the page shows it.</summary>
internal sealed record ColumnSnapshot
{
    /// <summary>The time span of the live plot.</summary>
    public const int PlotSeconds = 90;

    public required string Mode { get; init; }

    public required string Title { get; init; }

    public required string Says { get; init; }

    public required string? Leader { get; init; }

    public required long Term { get; init; }

    /// <summary>The duration of the current vacancy, or 0 if there is a leader.</summary>
    public required double VacantSeconds { get; init; }

    public required long Done { get; init; }

    public required long Lost { get; init; }

    public required long RecordedTwice { get; init; }

    public required IReadOnlyList<MemberSnapshot> Members { get; init; }

    /// <summary>The plot that ends now.</summary>
    public required Timeline Live { get; init; }

    /// <summary>The lease that is about to expire, or null.</summary>
    public required Countdown? Countdown { get; init; }

    /// <summary>The Raft election of the latest experiment, or null if there was none.</summary>
    public required Replay? Replay { get; init; }

    /// <summary>The plot of the latest experiment, or null before the first.</summary>
    public required Timeline? Experiment { get; init; }

    /// <summary>Whether the page hides this lane, because it would reveal a surprise.</summary>
    public bool IsCovered { get; init; }

    /// <summary>The phones' votes on the open request, or null.</summary>
    public required Tally? Tally { get; init; }

    /// <summary>The promotion request with its evidence, as returned by the management API, or null.</summary>
    public required JsonElement? Request { get; init; }

    /// <summary>Who has rejected which candidates during the current vacancy, or null.</summary>
    public required string? Rejections { get; init; }

    /// <summary>The members that can be promoted manually after all candidates were rejected, or null.</summary>
    public required IReadOnlyList<string>? Seat { get; init; }

    public required IReadOnlyList<LogEntry> Story { get; init; }

    /// <param name="column">The cluster.</param>
    /// <param name="classroom">The class with its phones, or null.</param>
    /// <param name="window">The period of the latest experiment, or null.</param>
    /// <param name="now">The instant, in nanoseconds.</param>
    public static ColumnSnapshot Of(Column column, Classroom? classroom, ExperimentWindow? window, long now)
    {
        const int StoryLines = 20;
        var secret = window is { IsSecret: true } ? window.Experiment : null;
        var isCovered = secret is not null && column.Mode != PromotionMode.Approval;

        // During a surprise, the ledger is shown as it was before the fault, and only what the members report is added.
        var shownUntil = secret?.Began ?? long.MaxValue;
        var last = column.Ledger.Spans().LastOrDefault(span => span.Began < shownUntil);
        var reportedVacantSince = isCovered ? null : column.State.VacantSince;
        var vacantSince = secret is null ? last?.Ended : reportedVacantSince;
        var vacantSeconds = Math.Max(0, now - (vacantSince ?? now)) / 1e9;
        var leader = vacantSince is null && !isCovered ? last?.Instance.Member : null;
        var request = column.State.Request;
        return new ColumnSnapshot
        {
            Mode = column.Mode.Key,
            Title = column.Mode.Title,
            Says = column.Mode.Says,
            Leader = leader,
            Term = last?.Term ?? 0,
            VacantSeconds = vacantSeconds,
            Done = column.Done,
            Lost = column.Counter.Lost,
            RecordedTwice = column.Counter.RecordedTwice,
            Members = isCovered ? [] : [.. column.Cluster.Names.Select(Describe)],
            Live = Plot(now, PlotSeconds),
            Countdown = secret is null ? Countdown.Of(column, now) : null,
            Replay = window is null || secret is not null ? null : column.FindReplay(window.Experiment.Began, window.End),
            Experiment = window is null ? null : Plot(window.End, window.Seconds),
            IsCovered = isCovered,
            Tally = request is null ? null : classroom?.Count(Ballot.Of(column.Mode.Key, request), request.SeenAt),
            Request = request?.Body,
            Rejections = last?.Ended is { } ended && !isCovered ? column.Rejections.Describe(ended, now) : null,
            Seat = column.State.ManualCandidates,
            Story = [.. column.Log.Before(shownUntil).TakeLast(StoryLines)],
        };

        MemberSnapshot Describe(string member) => new(member, StateOf(member), member == leader, member == column.State.Coordinator);

        string StateOf(string member)
        {
            if (secret is null)
            {
                return column.Note(member) ?? "running";
            }

            return leader is null && member == last?.Instance.Member ? "unresponsive" : "running";
        }

        Timeline Plot(long end, int seconds)
        {
            var timeline = isCovered ? Timeline.Empty : Timeline.Of(column, classroom, end, seconds);
            return secret is null ? timeline : timeline.AsReported(secret, vacantSeconds, end);
        }
    }
}
