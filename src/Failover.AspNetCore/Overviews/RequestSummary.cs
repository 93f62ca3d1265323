namespace Failover.AspNetCore.Overviews;

/// <summary>What an approval of a promotion request must specify, and its progress.</summary>
internal sealed record RequestSummary(long Number, int Revision, string? Candidate, int Approvals, int ApprovalsNeeded)
{
    public static RequestSummary Of(PromotionRequest request) =>
        new(request.Number, request.Revision, request.Candidate?.Member, request.Approvals.Count, request.ApprovalsNeeded);
}
