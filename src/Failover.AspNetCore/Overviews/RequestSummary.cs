using System.ComponentModel;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>What an approval of a promotion request must specify, and its progress.</summary>
internal sealed record RequestSummary(
    long Number, int Revision, string? Candidate, int Approvals, int ApprovalsNeeded, IReadOnlyList<string> ApprovedBy, string? Offered)
{
    /// <summary>Whether another candidate can be proposed if the request is rejected.</summary>
    public required bool HasOtherCandidate { get; init; }

    [Description("The policy's reason for requiring approval, shortened.")]
    public required string Why { get; init; }

    public static RequestSummary Of(ElectionStatus election, PromotionRequest request) => new(
        request.Number,
        request.Revision,
        request.Candidate?.Member,
        ApprovalText.CountOf(request),
        request.ApprovalsNeeded,
        [.. ApprovalText.ApproversOf(request)],
        ApprovalChoice.Offered(request))
    {
        HasOtherCandidate = ApprovalChoice.HasOtherCandidate(election),
        Why = ApprovalText.ShortReasonOf(request),
    };
}
