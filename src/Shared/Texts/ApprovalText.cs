using System.Globalization;

namespace Failover.Shared;

/// <summary>Describes the progress of approvals, in the same words for the CLI and the dashboard.</summary>
internal static class ApprovalText
{
    /// <summary>What must precede the approval of a request that proposes no candidate.</summary>
    public const string CandidateStep = "start a replica or make one eligible";

    /// <summary>The most variants that a summary of several requests names.</summary>
    private const int MaxVariants = 2;

    private const int MaxReasonLength = 200;

    /// <summary>The policy's reason for requiring approval, shortened for a summary of several requests.</summary>
    public static string ShortReasonOf(PromotionRequest request) => PlainText.Shorten(DisplayText.Of(request.Why), MaxReasonLength);

    /// <summary>The most approvals that one candidate has, because approvals of different candidates do not add up.</summary>
    public static int CountOf(PromotionRequest request) =>
        request.Approvals.CountBy(approval => approval.Candidate).Select(count => count.Value).DefaultIfEmpty().Max();

    /// <summary>Counts the approvals of each candidate. The candidate is omitted if all approvals are for the proposed one.</summary>
    public static string Progress(PromotionRequest request)
    {
        if (ApprovesOnlyProposed(request))
        {
            return Progress(CountOf(request), request.ApprovalsNeeded, [.. ApproversOf(request)]);
        }

        var counts = request.Approvals.GroupBy(approval => approval.Candidate, approval => approval.By.Actor)
            .Select(actors => $"{actors.Key} has {Progress(actors.Count(), request.ApprovalsNeeded, [.. actors])}");
        return string.Join("; ", counts);
    }

    /// <summary>For example <c>1 of 2 approvals, by alice</c>.</summary>
    public static string Progress(int given, int needed, IReadOnlyList<string> approvers) =>
        $"{given} of {CountText.Of(needed, "approval")}{(approvers.Count == 0 ? "" : $", by {string.Join(" and ", approvers)}")}";

    /// <summary>Names the approvers, and their candidates unless all of them chose the proposed one.</summary>
    public static IEnumerable<string> ApproversOf(PromotionRequest request) => request.Approvals.Select(approval =>
        approval.Candidate == request.Candidate?.Member && !ApprovalChoice.IsSplit(request)
            ? approval.By.Actor
            : $"{approval.By.Actor} for {approval.Candidate}");

    /// <summary>The progress in parentheses, after a space. Empty if one approval suffices for each request.</summary>
    public static string ProgressSuffix(IReadOnlyCollection<PromotionRequest> requests)
    {
        if (requests.All(request => request.ApprovalsNeeded <= 1))
        {
            return "";
        }

        var variants = requests.OrderByDescending(CountOf).GroupBy(Progress).ToArray();
        if (variants is [var only])
        {
            return $" ({only.Key})";
        }

        var named = variants.Take(MaxVariants)
            .Select(variant => $"{Figure(variant.Count())} {(ApprovesOnlyProposed(variant.First()) ? "with" : "in which")} {variant.Key}");
        return $" ({string.Join("; ", named)}{(variants.Length > MaxVariants ? "; …" : "")})";
    }

    /// <summary>The proposed member's latest term if its leader service failed in it, or null. It is proposed after a quarantine.</summary>
    public static long? FailedTermOf(PromotionRequest request)
    {
        var end = request.Evidence.Cause;
        foreach (var term in request.Evidence.RecentPromotions.Reverse())
        {
            if (term.Leader.Member == request.Candidate?.Member)
            {
                return end == VacancyCause.ServiceFailed ? term.Term : null;
            }

            end = term.Cause;
        }

        return null;
    }

    /// <summary>States <see cref="FailedTermOf"/> in parentheses, after a space. Empty if there is no such term.</summary>
    public static string FailureSuffix(PromotionRequest request) =>
        FailedTermOf(request) is { } term ? $" (its leader service failed in term {term})" : "";

    /// <summary>The approvals that revisions have voided, except those of operators who have approved again.</summary>
    public static IEnumerable<LapsedApproval> VoidedOf(PromotionRequest request) =>
        (request.Evidence.VoidedApprovals ?? []).Where(voided => request.Approvals.All(approval => approval.By.Actor != voided.Actor));

    /// <summary>States whose approvals were voided and why, in a few sentences.</summary>
    public static IEnumerable<string> DescribeVoided(IReadOnlyCollection<PromotionRequest> requests)
    {
        var variants = requests.SelectMany(VoidedOf).CountBy(voided => voided).OrderByDescending(variant => variant.Value).ToArray();
        foreach (var (voided, count) in variants.Take(MaxVariants))
        {
            var scope = requests.Count == 1 ? "" : $" of {CountText.Of(count, "request")}";
            yield return $"{voided.Actor}'s approval{scope} was voided, because {voided.Reason}. {voided.Actor} can approve again.";
        }

        if (variants.Length > MaxVariants)
        {
            var others = CountText.Of(variants.Skip(MaxVariants).Sum(variant => variant.Value), "other approval");
            yield return $"Also voided: {others}; 'failover requests ELECTION' shows why.";
        }
    }

    /// <summary>The notices about approvals, pending plans and pending policies. None during an outage, when nothing can change.</summary>
    public static IEnumerable<string> Notices(ClusterStatus status)
    {
        if (status.Outage is not null)
        {
            return [];
        }

        PromotionRequest[] requests = [.. status.Elections.Select(election => election.Request).OfType<PromotionRequest>()];
        return DescribeVoided(requests)
            .Concat(ApprovalChoice.DescribeSplits(status.Elections) is { } splits ? [splits] : [])
            .Concat(status.PendingPlans.Select(Describe))
            .Concat(PolicyText.DescribePending(status.Elections));
    }

    private static bool ApprovesOnlyProposed(PromotionRequest request) =>
        request.Approvals.All(approval => approval.Candidate == request.Candidate?.Member);

    private static string Describe(PendingPlan plan)
    {
        var progress = Progress(plan.ApprovedBy.Count, plan.ApprovalsNeeded, plan.ApprovedBy);
        var deadline = plan.ExpiresAt.UtcDateTime.ToString("HH:mm", CultureInfo.InvariantCulture);
        return plan.Member is { } member
            ? $"The drain of {member} has {progress}, and {member} still leads. " +
                $"Another operator must run 'failover drain {member} --approve --reason TEXT' before {deadline} UTC."
            : $"A balance has {progress}, and nothing has moved. " +
                $"Another operator must run 'failover balance --approve' with the same selection before {deadline} UTC.";
    }

    private static string Figure(int count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
