using System.ComponentModel;
using Failover.AspNetCore.Access;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>What the dashboard shows: totals, the members and one page of elections. Its size is independent of their number.</summary>
internal sealed record Overview
{
    public required string ClusterId { get; init; }

    [Description("The responding member.")]
    public required string Member { get; init; }

    [Description("The dashboard's path on the responding member. A proxy may publish it at another one.")]
    public required string DashboardPath { get; init; }

    public required string? Coordinator { get; init; }

    [Description("Whether the responding member has a valid lease. If not, the overview may be out of date.")]
    public required bool HasSession { get; init; }

    [Description("Why the cluster cannot make decisions, or null. While it is set, no election has a leader.")]
    public required string? Outage { get; init; }

    public required double LeaseMs { get; init; }

    public required long AuditCount { get; init; }

    [Description("Whether the cluster has dropped its oldest audit records.")]
    public required bool IsAuditTruncated { get; init; }

    [Description("Null while the responding member has no valid lease.")]
    public required VoterHealth? Voters { get; init; }

    [Description("Names the voters that are down, or null if none is.")]
    public required string? VoterWarning { get; init; }

    [Description("A message if the responding member's certificate expires soon or has expired, and otherwise null.")]
    public required string? CertificateWarning { get; init; }

    [Description("Describes stuck leader services, lost leaders, and the first elections, sets and groups that keep failing.")]
    public required IReadOnlyList<string> FailureWarnings { get; init; }

    [Description("Describes problems of key sources, rejected registrations, and names that differ only in case.")]
    public required IReadOnlyList<string> RegistrationWarnings { get; init; }

    [Description("Messages about voided and split approvals, pending policy changes, and plans that await another operator.")]
    public required IReadOnlyList<string> ApprovalNotices { get; init; }

    [Description("The number of drains and balances that await another operator.")]
    public required int PendingPlanCount { get; init; }

    [Description("The totals of all elections that you may see, regardless of the filters.")]
    public required ElectionTotals Totals { get; init; }

    [Description("Up to 3 lines that name the causes of all vacancies that you may see, regardless of the filters.")]
    public required IReadOnlyList<VacancyLine> Vacancies { get; init; }

    [Description("The number of elections that match the filters. Each partition counts as an election.")]
    public required int Selected { get; init; }

    [Description("The number of rows that match the filters, on all pages.")]
    public required int Matches { get; init; }

    [Description("The position of the first row. An offset past the end selects the last page.")]
    public required int Offset { get; init; }

    [Description("One page of rows, worst first.")]
    public required IReadOnlyList<OverviewRow> Rows { get; init; }

    [Description("The elections named in 'details', and the election that is the only match.")]
    public required IReadOnlyList<ElectionStatus> Details { get; init; }

    public required IReadOnlyList<MemberRow> Members { get; init; }

    /// <summary>Creates the overview of a status that has already been filtered for the caller.</summary>
    public static Overview Of(
        ClusterStatus status, OverviewQuery query, string dashboardPath, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var isOutage = status.Outage is not null;
        var drained = VacancySummary.DrainedMembers(status);
        var selected = query.Filter.Select(status, cancellationToken).ToArray();
        var rows = ElectionTable.Of(status, selected, query);
        var offset = query.Offset < rows.Count ? query.Offset : Math.Max(0, rows.Count - 1) / query.Limit * query.Limit;
        var only = rows is [{ Election.Name: var name }] ? name : null;
        return new Overview
        {
            ClusterId = status.ClusterId,
            Member = status.Member,
            DashboardPath = dashboardPath,
            Coordinator = status.Coordinator,
            HasSession = status.HasSession,
            Outage = status.Outage,
            LeaseMs = status.LeaseMs,
            AuditCount = status.AuditCount,
            IsAuditTruncated = status.AuditCount > ClusterView.MaxRecords,
            Voters = status.Voters,
            VoterWarning = status.Voters is { } voters ? VoterText.Warning(voters) : null,
            CertificateWarning = CertificateText.Warning(status, now),
            FailureWarnings = [.. StuckServiceText.Warnings(status), .. FailingWorkText.Warnings(status)],
            RegistrationWarnings = [.. Shared.RegistrationWarnings.Of(status)],
            ApprovalNotices = [.. ApprovalText.Notices(status)],
            PendingPlanCount = status.PendingPlans.Count,
            Totals = ElectionTotals.Of(status.Elections, isOutage),
            Vacancies = [.. VacancySummary.Of(status).Select(VacancyLine.Of)],
            Selected = selected.Length,
            Matches = rows.Count,
            Offset = offset,
            Rows = [.. rows.Skip(offset).Take(query.Limit).Select(entry => entry.ToRow(isOutage, drained))],
            Details = [.. status.Elections.Where(found => found.Name == only || query.Details.Contains(found.Name)).Select(Reword)],
            Members = MemberRow.All(status),
        };
    }

    private static ElectionStatus Reword(ElectionStatus election) => election with
    {
        Request = election.Request is { } request ? Reword(request) : null,
        PassedOver = [.. election.PassedOver.Select(passed => passed with { Reason = DisplayText.Of(passed.Reason) })],
    };

    private static PromotionRequest Reword(PromotionRequest request) => request with
    {
        Why = DisplayText.Of(request.Why),
        Evidence = request.Evidence with
        {
            Candidates = [.. request.Evidence.Candidates.Select(report => report with { Excluded = DisplayText.Of(report.Excluded) })],
        },
    };
}
