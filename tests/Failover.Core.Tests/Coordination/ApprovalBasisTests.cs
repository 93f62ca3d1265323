using Failover.Coordination.Vacancies;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>
/// The rule for what voids approvals. The service of a has failed, a is quarantined, the request proposes b, and c is an equal standby.
/// </summary>
public sealed class ApprovalBasisTests
{
    private static readonly CandidateReport A = Eligible("a") with { Rank = null, CanForce = true, Priority = 9 };
    private static readonly CandidateReport B = Eligible("b");
    private static readonly CandidateReport C = Eligible("c");
    private static readonly CandidateReport D = Eligible("d");
    private static readonly CandidateReport ReleasedA = A with { Rank = 1, CanForce = false };

    private static readonly PromotionRequest Open = WithOpenRequest(Approved(2)).Request with { Evidence = Now(B, A, C).Evidence };
    private static readonly PromotionRequest ForB = ApprovedFor("b");
    private static readonly PromotionRequest ForC = ApprovedFor("c");
    private static readonly PromotionRequest ForcedA = ApprovedFor("a", force: true);
    private static readonly PromotionRequest ProposingA = Open with { Candidate = Id("a"), Evidence = Now(ReleasedA, B).Evidence };
    private static readonly PromotionRequest Replaced = ForB with { Evidence = Open.Evidence with { IsOldLeaderReplaced = true } };

    private static readonly Row[] Table =
    [
        new("nothing", ForB, Now(B, A, C), RevisionCause.None),
        new("more approvals are needed", ForB, Now(B, A, C) with { ApprovalsNeeded = 3 }, RevisionCause.ApprovalsNeeded),
        new("another reason", ForB, Now(B, A, C) with { Why = "other" }, RevisionCause.Why),

        new("the proposal is briefly late", ForB, Now(C, Late(B)) with { BrieflyLate = [Id("b")] }, RevisionCause.None),
        new("all are briefly late", ForB, Now(Late(B)) with { Candidate = null, BrieflyLate = [Id("b")] }, RevisionCause.None),
        new("the proposal is late for longer", ForB, Now(C, Late(B)), RevisionCause.ProposedCandidate),
        new("the proposal is drained", Open, Now(C, Drained(B)), RevisionCause.ProposedCandidate),
        new("the proposal stops", ForC, Now(C), RevisionCause.ProposedCandidate),
        new("the proposal restarts", ForB, Now(Restarted(B), C), RevisionCause.ProposedCandidate),
        new("there is a candidate again", Open with { Candidate = null }, Now(B), RevisionCause.ProposedCandidate),

        new("a standby stops", ForB, Now(B, A), RevisionCause.None),
        new("a standby stops before any approval", Open, Now(B, A), RevisionCause.None),
        new("a standby is drained", ForB, Now(B, Drained(C)), RevisionCause.None),
        new("a standby restarts", ForB, Now(B, Restarted(C)), RevisionCause.None),
        new("a standby restarts before any approval", Open, Now(B, Restarted(C)), RevisionCause.NewSession),

        new("an approved standby is briefly late", ForC, Now(B, Late(C)) with { BrieflyLate = [Id("c")] }, RevisionCause.None),
        new("an approved standby is drained", ForC, Now(B, Drained(C)), RevisionCause.ApprovedCandidate),
        new("an approved standby stops", ForC, Now(B), RevisionCause.ApprovedCandidate),
        new("an approved standby restarts", ForC, Now(B, Restarted(C)), RevisionCause.ApprovedCandidate),
        new("a forced choice stays quarantined", ForcedA, Now(B, A), RevisionCause.None),
        new("a forced choice restarts", ForcedA, Now(B, Restarted(A)), RevisionCause.ApprovedCandidate),

        new("a standby wins a tie-break", Open, Now(C, B), RevisionCause.None),
        new("a standby is briefly ahead", Open, Now(Ahead(C), B), RevisionCause.None),
        new("a standby stays ahead", ForB, Now(Ahead(C), B) with { IsProposalBehind = true }, RevisionCause.ProposedCandidate),

        new("an equal newcomer", ForB, Now(B, D), RevisionCause.None),
        new("an equal newcomer before any approval", Open, Now(B, D), RevisionCause.NewSession),
        new("a newcomer is still connecting", Open, Now(B, Late(D)), RevisionCause.None),
        new("a newcomer has connected", Open with { Evidence = Now(B, Late(D)).Evidence }, Now(B, D), RevisionCause.NewSession),
        new("a newcomer has a higher priority", ForB, Now(D with { Priority = 1 }, B), RevisionCause.ProposedCandidate),
        new("a newcomer is ahead", ForB, Now(Ahead(D), B), RevisionCause.ProposedCandidate),

        new("the quarantine ends", Open, Now(B, ReleasedA), RevisionCause.None),
        new("the failed leader is briefly ahead", Open, Now(Ahead(ReleasedA), B), RevisionCause.None),
        new("it stays ahead", Open, Now(Ahead(ReleasedA), B) with { IsProposalBehind = true }, RevisionCause.ProposedCandidate),
        new("a standby catches up with it", ProposingA, Now(B, ReleasedA), RevisionCause.ProposedCandidate),

        new("the old leader's address refuses", ForB, Probed(Reachability.Refuses), RevisionCause.OldLeader),
        new("its address falls silent", ForB, Probed(Reachability.Silent), RevisionCause.OldLeader),
        new("it is silent but keeps its session", ForB, Probed(Reachability.Silent, Late(A)), RevisionCause.None),
        new("its process is replaced", ForB, Now(B) with { Evidence = Replaced.Evidence }, RevisionCause.OldLeader),

        new("a new coordinator lacks its address", ForB, Probed(Reachability.Unknown), RevisionCause.None),
        new("a new coordinator lacks its process", Replaced, Now(B), RevisionCause.None),
        new("a new coordinator's first probe is late", ForB, Probed(Reachability.Silent) with { IsFirstProbe = true }, RevisionCause.None),
        new("a new coordinator lacks the proposal's position", ForB, Now(D, B with { Position = 0 }), RevisionCause.None),
    ];

    public static TheoryData<string> Changes => [.. Table.Select(row => row.Change)];

    [Theory]
    [MemberData(nameof(Changes))]
    public void Only_a_material_change_revises_a_request(string change)
    {
        var row = Table.Single(row => row.Change == change);

        Assert.Equal(row.Expected, row.Basis.CompareWith(row.Request));
    }

    /// <summary>The current candidates, of which a new revision would propose the first.</summary>
    private static ApprovalBasis Now(params CandidateReport[] candidates)
    {
        var evidence = EvidenceOf() with { Cause = VacancyCause.ServiceFailed, OldLeaderAddress = Reachability.Answers };
        return new ApprovalBasis(candidates[0].Session, "asked", evidence with { Candidates = candidates }, ApprovalsNeeded: 2);
    }

    private static ApprovalBasis Probed(Reachability address, params CandidateReport[] others) =>
        Now(B) with { Evidence = Open.Evidence with { OldLeaderAddress = address, Candidates = [B, .. others] } };

    private static PromotionRequest ApprovedFor(string member, bool force = false) =>
        Open with { Approvals = [new Approval(member, force, Operator("ann", "k"), At)] };

    private static CandidateReport Eligible(string member) => new() { Member = member, Session = Id(member), Rank = 1, Position = 10 };

    private static CandidateReport Late(CandidateReport report) => report with { Rank = null, CanForce = false };

    private static CandidateReport Drained(CandidateReport report) => report with { Rank = null, CanForce = true };

    private static CandidateReport Restarted(CandidateReport report) => report with { Session = Id(report.Member, 2) };

    private static CandidateReport Ahead(CandidateReport report) => report with { Position = 11 };

    private sealed record Row(string Change, PromotionRequest Request, ApprovalBasis Basis, RevisionCause Expected);
}
