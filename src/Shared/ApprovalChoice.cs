namespace Failover.Shared;

/// <summary>
/// Determines which candidate to offer to the next operator. Approvals of different candidates do not add up, and an operator can approve
/// a revision only once, so two operators who split their approvals block each other.
/// </summary>
internal static class ApprovalChoice
{
    /// <summary>The candidate with the most approvals, the earliest among equals. Without an approval, it is the proposed one.</summary>
    public static string? Offered(PromotionRequest request) =>
        request.Approvals.GroupBy(approval => approval.Candidate).MaxBy(approvals => approvals.Count())?.Key ?? request.Candidate?.Member;

    /// <summary>The candidate that all requests offer, if a command must name it because one proposes another; otherwise null.</summary>
    public static string? Alternative(IReadOnlyCollection<PromotionRequest> requests) =>
        requests.Select(Offered).Distinct().ToArray() is [{ } offered] && requests.Any(request => request.Candidate?.Member != offered)
            ? offered
            : null;

    /// <summary>The CLI option for <see cref="Alternative"/>, after a space. Empty if there is none.</summary>
    public static string CandidateOption(IReadOnlyCollection<PromotionRequest> requests) =>
        Alternative(requests) is { } member ? $" --candidate {member}" : "";

    public static bool IsSplit(PromotionRequest request) =>
        request.Approvals.Any(approval => approval.Candidate != request.Approvals[0].Candidate);

    /// <summary>Returns why an approval would split the approvals, or null. Without a candidate, it applies to the proposed one.</summary>
    public static string? WhyWouldSplit(PromotionRequest request, string? candidate)
    {
        var member = candidate ?? request.Candidate?.Member;
        if (member is null || request.Approvals.Count == 0 || request.Approvals.Any(approval => approval.Candidate == member))
        {
            return null;
        }

        var offered = Offered(request);
        return $"{offered} is already approved by {string.Join(" and ", ApproversOf(request, offered))}, " +
            $"so approving {member} would split the approvals";
    }

    /// <summary>Like <see cref="WhyWouldSplit"/>, with the remedy, as the result of one request in a bulk approval.</summary>
    public static string? WhyLeftOpen(PromotionRequest request, string? candidate) =>
        WhyWouldSplit(request, candidate) is { } why ? $"{why}; review it alone, or use --candidate {Offered(request)}" : null;

    public static string[] ApproversOf(PromotionRequest request, string? member) =>
        [.. request.Approvals.Where(approval => approval.Candidate == member).Select(approval => approval.By.Actor)];

    /// <summary>
    /// Whether another candidate can be proposed if the open request is rejected. The evidence cannot show that, because a request is not
    /// revised when a standby stops.
    /// </summary>
    public static bool HasOtherCandidate(ElectionStatus election) => election.Candidates.Any(candidate =>
        candidate.Excluded is null
        && candidate.Session != election.Request?.Candidate
        && election.PassedOver.All(passed => passed.Session != candidate.Session));

    /// <summary>Names the ways out of the first split, and counts the others. Null if no request is split.</summary>
    /// <remarks>A paused election is left out, because it must be resumed first.</remarks>
    public static string? DescribeSplits(IEnumerable<ElectionStatus> elections)
    {
        var splits = elections.Where(election => election is { Request: { } request, Pause: null } && IsSplit(request));
        if (splits.ToArray() is not [var first, .. var others])
        {
            return null;
        }

        var more = others.Length == 0 ? "" : $" The same applies to {CountText.Of(others.Length, "other request")}.";
        return DescribeSplit(first.Request!, HasOtherCandidate(first), ApprovalOverride.Of(first)) + more;
    }

    /// <summary>Names the ways out of a split. After a rejection, a new request opens only if there is another candidate.</summary>
    public static string DescribeSplit(PromotionRequest request, bool hasOtherCandidate, ApprovalOverride lowering)
    {
        var restoration = string.Join(" and ", lowering.Restore(request.Election).Select(command => $"'{command}'"));
        var otherwise = hasOtherCandidate
            ? $"run 'failover reject {request.Election} --reason TEXT', and agree on one candidate in the request that follows"
            : $"{lowering.Warning}: run '{ApprovalOverride.Lower(request.Election)}', and then restore the policy with {restoration}";
        return $"The approvals in {ElectionNames.Display(request.Election)} are split between candidates, and do not add up. " +
            $"An operator who has not approved can run 'failover approve {request.Election} --candidate {Offered(request)}'. " +
            $"Otherwise, {otherwise}.";
    }
}
