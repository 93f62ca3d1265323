using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Failover.Shared;

/// <summary>A <c>VacancySummary</c> without its elections, whose number is unbounded.</summary>
internal sealed record VacancyLine
{
    [Description("For example 'web1 crashed; 400 elections await approval'.")]
    public required string Text { get; init; }

    [Description("The first election whose leader service failed, with the error, or else why the first one is still vacant; or null.")]
    public string? Detail { get; init; }

    [Description("The 'vacancy' of the line's elections, or null if the line combines the causes that the other lines do not name.")]
    public required string? Vacancy { get; init; }

    [Description("The last leader of the line's elections, or null if they had none or several.")]
    public required string? Member { get; init; }

    [Description("The command to run next: approve, resume or explain.")]
    public required string Command { get; init; }

    [Description("The candidate to name in the approval, because an operator has approved it instead of the proposed one; or null.")]
    public string? Candidate { get; init; }

    [Description("The number of elections that the command applies to.")]
    public required int Count { get; init; }

    [Description("The first of those elections.")]
    public required string Election { get; init; }

    [Description("For rejected candidates, the CLI commands that apply to all of those elections. Only in the summary of a status.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Steps { get; init; }

    public static VacancyLine Of(VacancySummary summary) => new()
    {
        Text = summary.Text,
        Detail = summary.Detail,
        Vacancy = summary.Cause,
        Member = summary.Member,
        Command = summary.Command,
        Candidate = summary.Obstacle == VacancyObstacle.Approval
            ? ApprovalChoice.Alternative([.. summary.Elections.Select(election => election.Request!)])
            : null,
        Count = summary.Elections.Count,
        Election = summary.Elections[0].Name,
    };
}
