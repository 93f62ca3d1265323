using Failover.Coordination.Members;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>Dispatches member messages to the coordinator's components.</summary>
internal static class MemberMessages
{
    /// <summary>Dispatches a message. Returns true if it may affect a decision.</summary>
    public static bool Take(CoordinatorTerm term, Link link, SessionMessage message)
    {
        if (message is SessionMessage.Enrolments or SessionMessage.Position && term.Admission.MayConfirm(link))
        {
            // These arrive in bursts, and the next renewal may be queued behind them in the socket, where the driver cannot see it.
            term.Leases.Heard(link.Id);
        }

        switch (message)
        {
            case SessionMessage.Renew renewal:
                return Renewed(term, link, renewal);
            case SessionMessage.Enrolments enrolments:
                Enrol(term, link, enrolments);
                return true;
            case SessionMessage.Released { Election: var left } when !term.Reports.IsKnown(left):
            case SessionMessage.Position { Election: var sought }
                when !term.Reports.IsKnown(sought) && !term.Partitions.IsPending(link.Id, sought):
                return false;
            case SessionMessage.Began began:
                term.Releases.Began(began.Election, began.Term);
                return false;
            case SessionMessage.Released released:
                term.Releases.Released(link.Id, released);
                return true;
            case SessionMessage.Position position:
                term.Candidates.ReportPosition(position.Election, link.Id.Member, position.Value);
                term.Visits.Learn();
                return false;
            case SessionMessage.Goodbye:
                term.Crashes.SaidGoodbye(link.Id);
                return true;
            case SessionMessage.Seen seen:
                term.Evidence.Seen(link, seen);
                term.Visits.Learn();
                return true;
            case SessionMessage.Decided decided when VerdictOf(decided) is { } verdict:
                term.Vacancies.Consulted(decided.Id, verdict, link);
                term.Visits.Learn();
                return true;
            case SessionMessage.Query query:
                term.Explainer.Ask(link, query);
                return false;
            case SessionMessage.Ask ask:
                term.Operators.Add(link, ask.Command);
                return true;
            default:
                return true;
        }
    }

    private static void Enrol(CoordinatorTerm term, Link link, SessionMessage.Enrolments enrolments)
    {
        term.Reports.Enrol(link.Id, enrolments.Items);
        term.Partitions.Enrol(link.Id, enrolments.PartitionSets ?? []);
        foreach (var enrolment in enrolments.Items.Where(item => item.BalanceDelayMs is not null && term.Reports.IsKnown(item.Election)))
        {
            term.Balancer.RequestForElection(link.Id, enrolment);
        }

        link.HasEnrolled |= enrolments.IsLast;
        term.Policies.Look();
    }

    private static PromotionVerdict? VerdictOf(SessionMessage.Decided decided)
    {
        var reason = MemberLimits.Shorten(decided.Reason) ?? "";
        return decided.Kind switch
        {
            PromotionVerdictKind.Promote => PromotionVerdict.Promote(decided.Member),
            PromotionVerdictKind.RequireApproval => PromotionVerdict.RequireApproval(reason),
            PromotionVerdictKind.Wait => PromotionVerdict.Wait(reason),
            _ => null,
        };
    }

    private static bool Renewed(CoordinatorTerm term, Link link, SessionMessage.Renew renewal)
    {
        if (!term.Admission.MayConfirm(link))
        {
            return false;
        }

        term.Leases.Heard(link.Id);
        var changed = link.NoteConfirmedBack(renewal.LastConfirmed, term.Candidates.HearingSince(link))
            || link.IsLeaving != renewal.Leaving;
        term.Proof.Enqueue(link, renewal);
        link.IsLeaving = renewal.Leaving;
        return term.Reports.ReportFitness(link.Id, renewal.Unfit) || changed;
    }
}
