using System.Globalization;
using Failover.Sessions;

namespace Failover.Elections;

/// <summary>
/// Determines which promotions need operator approval (the <em>approval</em> invariant). The coordinator checks before it proposes, and the
/// state machine checks again on apply, so that a late proposal cannot bypass the policy in effect by then.
/// </summary>
internal static class ApprovalRules
{
    /// <summary>Returns why the session needs more approval before it can be promoted, or null.</summary>
    public static string? WhyNotApproved(ElectionState election, SessionState session, int allowedBy = 0) =>
        WhyNeeded(election, session, allowedBy) is { } why && !IsApproved(election, session.Id) ? why : null;

    /// <summary>Whether one operator's decision is sufficient in the election.</summary>
    public static bool OneOperatorDecides(ElectionState election) => !MayRequireApproval(election.Policy) || election.Policy.Approvals <= 1;

    /// <summary>Whether the policy can require operator approval.</summary>
    public static bool MayRequireApproval(PromotionPolicy policy) => policy.Name != PromotionPolicy.AutomaticName;

    /// <summary>Whether the last leader stopped in an orderly way, and the policy exempts such a vacancy from approval.</summary>
    public static bool IsAutomaticHandover(ElectionState election) =>
        election is { Policy.AutomaticHandover: true, Cause: VacancyCause.HandedOver or VacancyCause.Goodbye };

    private static string? WhyNeeded(ElectionState election, SessionState session, int allowedBy)
    {
        var policy = election.Policy;
        if (policy.Name == PromotionPolicy.AutomaticName)
        {
            return null;
        }

        if (policy.Name is not (PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName))
        {
            return allowedBy == election.PolicyRevision ? null : $"the policy '{policy.Name}' has not allowed it";
        }

        if (election.PassedOver.FirstOrDefault(passed => passed.Session == session.Id) is { } passed)
        {
            return $"it was passed over before ({passed.Reason})";
        }

        if (election.Term == 0)
        {
            return policy.ApproveFirstLeader ? "the first leader needs approval" : null;
        }

        if (IsAutomaticHandover(election) && policy.Name == PromotionPolicy.OperatorApprovedName)
        {
            return null;
        }

        if (policy.Name == PromotionPolicy.WithinLimitsName && election.RecentTerms.Length >= policy.MostPromotions
            && !IsAutomaticHandover(election))
        {
            return $"there were {election.RecentTerms.Length} automatic promotions within " +
                $"{Describe(TimeSpan.FromMilliseconds(policy.WindowMs))}";
        }

        if (!policy.ApproveReturn && IsReturn(election, session.Id))
        {
            return null;
        }

        return policy.Name == PromotionPolicy.OperatorApprovedName
            ? "every change of leader needs approval"
            : WhyOutsideLabel(election, session, policy.WithinLabel);
    }

    /// <summary>
    /// Formats a duration in the largest unit that fits. The result appears in recorded texts, so changing it is a format change
    /// (docs/design/storage.md).
    /// </summary>
    public static string Describe(TimeSpan time) => time switch
    {
        { TotalHours: >= 1, Minutes: 0, Seconds: 0 } => $"{time.TotalHours:F0} h",
        { TotalMinutes: >= 1, Seconds: 0 } => $"{time.TotalMinutes:F0} min",
        _ => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s"),
    };

    private static string? WhyOutsideLabel(ElectionState election, SessionState session, string? label)
    {
        if (label is null || election.Last is not { } last)
        {
            return null;
        }

        var (before, after) = (last.Labels.GetValueOrDefault(label), session.Labels.GetValueOrDefault(label));
        return before is not null && before == after
            ? null
            : $"{session.Id.Member} is in {label} '{after ?? "(none)"}', the last leader was in '{before ?? "(none)"}'";
    }

    /// <summary>Whether the last leader has returned after a failure or shutdown, and has not been passed over.</summary>
    private static bool IsReturn(ElectionState election, SessionId session) =>
        election.Last is { } last
        && last.Leader.Member == session.Member
        && election.Cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired
            or VacancyCause.SessionReplaced or VacancyCause.Goodbye
        && !election.PassedOver.Any(passed => passed.Session.Member == session.Member);

    private static bool IsApproved(ElectionState election, SessionId session) =>
        IsHandOverTo(election, session) || IsRequestFor(election, session);

    /// <summary>An operator's handover counts as that operator's approval of the successor.</summary>
    private static bool IsHandOverTo(ElectionState election, SessionId session) =>
        election.HandOver is { IsResignation: false, By.IsOperator: true } handOver
        && OneOperatorDecides(election)
        && (handOver.Target ?? session.Member) == session.Member
        && (handOver.Target is not null || handOver.From != session.Member);

    private static bool IsRequestFor(ElectionState election, SessionId session) =>
        election.Request is { } request
        && ((request.IsTimedOut && request.Candidate == session)
            || (IsListedInEvidence(request, session) && ApprovalsOf(request, session.Member) >= election.Policy.Approvals));

    /// <summary>Counts the distinct operators that approved the member. If it is ineligible, only forced approvals count.</summary>
    public static int ApprovalsOf(PromotionRequest request, string member, bool needsForce = false) =>
        request.Approvals.Where(approval => approval.Candidate == member && (approval.Force || !needsForce))
            .Select(approval => approval.By.Actor)
            .Distinct(StringComparer.Ordinal)
            .Count();

    /// <summary>
    /// Whether this is the session that the request's evidence listed for its member. If the member was excluded, any session matches.
    /// </summary>
    public static bool IsListedInEvidence(PromotionRequest request, SessionId session) =>
        request.Evidence.Candidates.FirstOrDefault(candidate => candidate.Member == session.Member)
            is not { Rank: not null, Session: { } shown }
        || shown == session;
}
