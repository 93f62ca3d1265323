using System.Globalization;

namespace Failover.Shared;

/// <summary>The vacancies that have one cause, as one line with one action, in the same words for the CLI and the dashboard.</summary>
/// <param name="Member">The last leader of these elections, or null if they had none or several.</param>
/// <param name="Text">For example <c>web1 crashed; 400 elections await approval</c>.</param>
/// <param name="Obstacle">The first obstacle that the text names, which determines the action.</param>
/// <param name="Elections">The elections with that obstacle; at least one.</param>
internal sealed record VacancySummary(string? Member, string Text, VacancyObstacle Obstacle, IReadOnlyList<ElectionStatus> Elections)
{
    public const int MaxLines = 3;
    public const string Approve = "approve";
    public const string Resume = "resume";

    /// <summary>The <see cref="CauseOf"/> of the elections, or null if the line combines several causes.</summary>
    public string? Cause { get; init; }

    /// <summary>
    /// Names the first election whose leader service failed, with the error. Otherwise it explains the first election's pause,
    /// rejections, lack of candidates or custom policy, or is null.
    /// </summary>
    public string? Detail
    {
        get
        {
            if (Elections.FirstOrDefault(one => one.Cause == VacancyCause.ServiceFailed) is { WhyVacant: not null } failed)
            {
                return $"{ElectionNames.Display(failed.Name)}: {failed.WhyVacant}.";
            }

            var first = Elections[0];
            if (first.Pause is { } pause)
            {
                return $"{ElectionNames.Display(first.Name)} is {VacancyText.Of(pause)}.";
            }

            return Obstacle is VacancyObstacle.Rejection or VacancyObstacle.NoCandidate or VacancyObstacle.CustomPolicy
                && first is { WhyVacant: { } why, AwaitsKeySource: false }
                ? $"{ElectionNames.Display(first.Name)}: {why}."
                : null;
        }
    }

    /// <summary>The command that addresses the obstacle: <c>approve</c>, <c>resume</c> or <c>explain</c>.</summary>
    public string Command => Obstacle switch
    {
        VacancyObstacle.Approval => Approve,
        VacancyObstacle.Pause => Resume,
        _ => "explain",
    };

    /// <summary>
    /// Returns up to <see cref="MaxLines"/> lines that cover every vacancy, the largest first. Returns none during an outage, because the
    /// outage is then the cause, and no command can be executed.
    /// </summary>
    public static IReadOnlyList<VacancySummary> Of(ClusterStatus status)
    {
        var drained = DrainedMembers(status);
        var causes = status.Elections.Where(election => election.Leader is null && status.Outage is null)
            .GroupBy(election => CauseOf(election, drained))
            .OrderByDescending(cause => cause.Count())
            .ThenBy(cause => cause.Key, StringComparer.Ordinal)
            .ToArray();
        var named = causes.Length <= MaxLines ? causes.Length : MaxLines - 1;
        List<VacancySummary> lines =
            [.. causes[..named].Select(cause => Summarize(SharedLeader(cause), cause.Key, cause) with { Cause = cause.Key })];
        if (causes[named..] is [_, ..] others)
        {
            lines.Add(Summarize(null, $"{others.Length} other causes", others.SelectMany(cause => cause)));
        }

        return lines;
    }

    /// <summary>The member that led an election last. The history names it even if it is no longer listed as a member.</summary>
    public static string? LastLeader(ElectionStatus election) => election.History is [.., var last] ? last.Leader.Member : null;

    /// <summary>The names that <see cref="CauseOf"/> requires.</summary>
    public static IReadOnlySet<string> DrainedMembers(ClusterStatus status) =>
        status.Members.Where(member => member.Drained is not null).Select(member => member.Name).ToHashSet();

    /// <summary>Describes the cause of one vacancy, for example <c>web1 crashed</c>.</summary>
    public static string CauseOf(ElectionStatus election, IReadOnlySet<string> drained) => election switch
    {
        { AwaitsKeySource: true } => $"The key source of {election.Group} is failing",
        { ServiceKeepsFailing: true } => "A leader service keeps failing",
        _ => DescribeLastLeader(election, drained),
    };

    /// <summary>The member that led all of the elections last, or null if they had none or several.</summary>
    public static string? SharedLeader(IEnumerable<ElectionStatus> elections) =>
        elections.Select(LastLeader).Distinct().Take(2).ToArray() is [var only] ? only : null;

    /// <summary>Describes how the last leadership ended, for example <c>web1 shut down</c>.</summary>
    public static string DescribeLastLeader(ElectionStatus election, IReadOnlySet<string> drained) =>
        LastLeader(election) is not { } member ? VacancyText.WhileVacant(election.Cause) : election.Cause switch
        {
            VacancyCause.CrashConfirmed => $"{member} crashed",
            VacancyCause.LeaseExpired => $"{member}'s lease expired",
            VacancyCause.Resigned => $"{member} resigned",
            VacancyCause.Goodbye => $"{member} shut down",
            VacancyCause.HandedOver when ReleaseReasons.Of(election) == ReleaseReason.Shutdown => $"{member} shut down",
            VacancyCause.HandedOver when drained.Contains(member) => $"{member} was drained",
            VacancyCause.HandedOver => $"{member} stepped down",
            VacancyCause.Unhealthy => $"{member} became unhealthy",
            VacancyCause.ServiceFailed => $"{member}'s leader service failed",
            VacancyCause.SessionReplaced => $"{member} rejoined",
            VacancyCause.Operator => $"{member}'s leadership was ended by an operator",
            var cause => VacancyText.WhileVacant(cause),
        };

    private static VacancySummary Summarize(string? member, string cause, IEnumerable<ElectionStatus> elections)
    {
        var obstacles = elections.GroupBy(ObstacleOf).OrderBy(obstacle => obstacle.Key).ToArray();
        var effects = obstacles.Select((obstacle, index) => Describe(obstacle.Key, [.. obstacle], hasNoun: index == 0));
        return new VacancySummary(member, $"{cause}; {string.Join(", ", effects)}", obstacles[0].Key, [.. obstacles[0]]);
    }

    private static VacancyObstacle ObstacleOf(ElectionStatus election) => election switch
    {
        { Pause: not null } => VacancyObstacle.Pause,
        { Request.Candidate: not null, ServiceKeepsFailing: true } => VacancyObstacle.FailingService,
        { Request.Candidate: not null } => VacancyObstacle.Approval,
        _ when election.Candidates.All(candidate => candidate.Excluded is not null) => VacancyObstacle.NoCandidate,
        _ when election.Candidates.All(candidate => candidate.Excluded is not null
            || election.PassedOver.Any(passed => passed.Session == candidate.Session)) => VacancyObstacle.Rejection,
        _ when !BuiltInPolicies.Contains(election.Policy) => VacancyObstacle.CustomPolicy,
        _ => VacancyObstacle.None,
    };

    private static string Describe(VacancyObstacle obstacle, ElectionStatus[] elections, bool hasNoun)
    {
        var count = elections.Length;
        var (noun, awaits, @is, has) = count == 1 ? (" election", "awaits", "is", "has") : (" elections", "await", "are", "have");
        return $"{count.ToString("N0", CultureInfo.InvariantCulture)}{(hasNoun ? noun : "")} " + obstacle switch
        {
            VacancyObstacle.Approval => $"{awaits} approval{ApprovalText.ProgressSuffix([.. elections.Select(one => one.Request!)])}",
            VacancyObstacle.Pause => $"{@is} paused",
            VacancyObstacle.FailingService => $"{awaits} a fix and then approval",
            VacancyObstacle.Rejection => $"{has} only rejected or timed-out candidates",
            VacancyObstacle.NoCandidate => $"{has} no eligible candidate",
            VacancyObstacle.CustomPolicy => $"{awaits} a custom policy",
            _ => $"{@is} choosing a leader",
        };
    }
}
