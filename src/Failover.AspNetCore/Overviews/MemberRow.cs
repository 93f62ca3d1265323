using System.ComponentModel;
using System.Text.RegularExpressions;

namespace Failover.AspNetCore.Overviews;

/// <summary>A row of the table of members.</summary>
internal sealed partial record MemberRow
{
    [Description("The member's status. Its 'leads' names at most one election.")]
    public required MemberStatus Status { get; init; }

    [Description("Whether the member is up, or null if the responding member cannot determine that.")]
    public required bool? IsUp { get; init; }

    [Description("The number of elections that it leads.")]
    public required int Leaderships { get; init; }

    [Description("Whether it is a candidate in an election that you may see. A witness is not.")]
    public required bool IsCandidate { get; init; }

    public static IReadOnlyList<MemberRow> All(ClusterStatus status)
    {
        var led = status.Elections.Where(_ => status.Outage is null)
            .ToLookup(election => election.Leader?.Member, election => election.Name);
        var candidates = status.Elections.SelectMany(election => election.Candidates).Select(candidate => candidate.Member).ToHashSet();
        var silent = NotResponding().Match(status.Outage ?? "").Groups["voter"].Captures.Select(voter => voter.Value).ToHashSet();
        return
        [
            .. status.Members.Select(member => new MemberRow
            {
                Status = member with { Leads = [.. led[member.Name].Take(1)], Outage = null },
                IsUp = status.HasSession ? member.Session is not null
                    : member.Name == status.Member ? true
                    : !member.IsJoined && silent.Count > 0 ? !silent.Contains(member.Name)
                    : null,
                Leaderships = led[member.Name].Count(),
                IsCandidate = candidates.Contains(member.Name),
            }),
        ];
    }

    // Without a majority, sessions stay open in the log. Only the outage text names the lost voters, because that is all that a non-voting
    // member receives.
    [GeneratedRegex(@"^No majority: (?<voter>[^ ,]+)(?:(?:,| and) (?<voter>[^ ,]+))* (?:is|are) not responding\.")]
    private static partial Regex NotResponding();
}
