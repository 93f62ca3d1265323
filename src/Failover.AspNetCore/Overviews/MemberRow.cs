using System.ComponentModel;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>A row of the table of members.</summary>
internal sealed record MemberRow
{
    [Description("The member's status. Its 'leads' names at most one election.")]
    public required MemberStatus Status { get; init; }

    [Description("Whether the member is up, or null if the responding member cannot determine that.")]
    public required bool? IsUp { get; init; }

    [Description("The number of elections that it leads.")]
    public required int Leaderships { get; init; }

    [Description("Whether it is a candidate in an election that you may see. A witness is not.")]
    public required bool IsCandidate { get; init; }

    [Description("The approvals of a drain that awaits another operator, for example '1 of 2 approvals, by alice'; or null.")]
    public string? PendingDrain { get; init; }

    public static IReadOnlyList<MemberRow> All(ClusterStatus status)
    {
        var led = status.Elections.Where(_ => status.Outage is null)
            .ToLookup(election => election.Leader?.Member, election => election.Name);
        var candidates = status.Elections.SelectMany(election => election.Candidates).Select(candidate => candidate.Member).ToHashSet();
        var members = status.Members.Concat(Departed(status))
            .Where(member => !GeneratedName.IsGoneForGood(member))
            .OrderBy(member => member.IsJoined)
            .ThenBy(member => member.Name, StringComparer.Ordinal);
        return
        [
            .. members.Select(member => new MemberRow
            {
                Status = member with { Leads = [.. led[member.Name].Take(1)], Outage = null },
                IsUp = IsMemberUp(status, member),
                Leaderships = led[member.Name].Count(),
                IsCandidate = candidates.Contains(member.Name),
                PendingDrain = status.PendingPlans.FirstOrDefault(plan => plan.Member == member.Name) is { } drain
                    ? ApprovalText.Progress(drain.ApprovedBy.Count, drain.ApprovalsNeeded, drain.ApprovedBy)
                    : null,
            }),
        ];
    }

    /// <summary>Returns null if unknown. Without a session, this member knows only itself and the voters it cannot reach.</summary>
    private static bool? IsMemberUp(ClusterStatus status, MemberStatus member)
    {
        if (status.HasSession)
        {
            return member.Session is not null;
        }

        if (member.Name == status.Member)
        {
            return true;
        }

        if (member.IsJoined || status.UnreachableVoters.Count == 0)
        {
            return null;
        }

        return !status.UnreachableVoters.Contains(member.Name);
    }

    /// <summary>The cluster forgets a non-voting member when its session ends, but a vacancy still names it.</summary>
    private static IEnumerable<MemberStatus> Departed(ClusterStatus status) => status.Elections
        .Where(election => election.Leader is null)
        .Select(VacancySummary.LastLeader)
        .OfType<string>()
        .Except(status.Members.Select(member => member.Name))
        .Select(name => new MemberStatus { Name = name, ClusterAddress = "", IsJoined = true });
}
