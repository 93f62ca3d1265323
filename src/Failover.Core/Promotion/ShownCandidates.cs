using Failover.Sessions;

namespace Failover.Promotion;

/// <summary>Looks up what the evidence of a request shows its operators about a candidate. Pure.</summary>
internal static class ShownCandidates
{
    /// <summary>The row of exactly this session, or null if the evidence has another session of its member, or none.</summary>
    public static CandidateReport? Find(Evidence evidence, SessionId? session) =>
        session is null ? null : evidence.Candidates.FirstOrDefault(report => report.Session == session);

    /// <summary>The session that the evidence lists for a member, or null.</summary>
    public static SessionId? SessionOf(Evidence evidence, string member) =>
        evidence.Candidates.FirstOrDefault(report => report.Member == member)?.Session;

    /// <summary>Whether an operator could choose the candidate, if only by force.</summary>
    public static bool IsOffered(CandidateReport? report) => report is { Rank: not null } or { CanForce: true };

    /// <summary>Whether the session had not opened, or had not finished connecting, when the request's revision was made.</summary>
    public static bool IsNew(PromotionRequest request, SessionId? session) => !IsOffered(Find(request.Evidence, session));
}
