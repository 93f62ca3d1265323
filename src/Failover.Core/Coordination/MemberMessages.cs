using Failover.Coordination.Members;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination;

/// <summary>Dispatches member messages to the coordinator's components.</summary>
internal static class MemberMessages
{
    /// <summary>Dispatches a message. Returns true if it may affect a decision.</summary>
    public static bool Dispatch(CoordinatorTerm term, Link link, SessionMessage message)
    {
        if (message is SessionMessage.Registrations or SessionMessage.Leave or SessionMessage.Position && term.Admission.MayConfirm(link))
        {
            // These arrive in bursts, and the next renewal may be queued behind them in the socket, where the driver cannot see it.
            term.Leases.RecordContact(link.Id);
        }

        switch (message)
        {
            case SessionMessage.Renew renewal:
                return Renewed(term, link, renewal);
            case SessionMessage.Registrations when !term.Context.State.IsOpen(link.Id):
            case SessionMessage.Position when link.Session.IsNonVoter && !term.Context.State.IsOpen(link.Id):
                // A channel can outlive its session, and nothing would remove this data. The member's next session sends it again.
                return false;
            case SessionMessage.Registrations registrations:
                Register(term, link, registrations);
                return true;
            case SessionMessage.Leave leave:
                foreach (var election in leave.Elections)
                {
                    term.Groups.Leave(link.Id, election);
                    term.Candidates.ForgetPosition(election, link);
                }

                return true;
            case SessionMessage.Released released when !MayExist(term, released.Election):
                return false;
            case SessionMessage.Position position when !MayKeepPosition(term, link, position.Election):
                return false;
            case SessionMessage.Began began:
                term.Releases.Began(began.Election, began.Term);
                return false;
            case SessionMessage.Released released:
                term.Releases.Released(link.Id, released);
                return true;
            case SessionMessage.Position position:
                term.Candidates.ReportPosition(position.Election, link, position.Value);
                term.Scan.Invalidate();
                return false;
            case SessionMessage.Goodbye goodbye:
                term.Crashes.ReceivedGoodbye(link.Id, MemberLimits.Shorten(goodbye.HandOverReason));
                return true;
            case SessionMessage.ProbeResult result:
                if (term.Evidence.Probed(link, result))
                {
                    term.Scan.Invalidate();
                }

                return true;
            case SessionMessage.PolicyVerdict decided when VerdictOf(decided) is { } verdict:
                return term.Verdicts.Record(decided.Id, verdict, link);
            case SessionMessage.Query query:
                term.Explainer.Query(link, query);
                return false;
            case SessionMessage.CommandRequest request:
                term.Operators.Add(link, request.Command);
                return true;
            default:
                return true;
        }
    }

    /// <summary>
    /// A member can apply the entry that creates an election, lead it and leave it before this coordinator has applied that entry. It does
    /// not repeat the release, so dropping it would leave the election with a leader that does not act.
    /// </summary>
    private static bool MayExist(CoordinatorTerm term, string election) =>
        term.Reports.IsKnown(election)
        || ((term.InFlight is not null || term.HasProposalFailed) && term.Releases.HasRoomFor(election));

    /// <summary>Whether the election exists, or a pending or rejected registration may still create it.</summary>
    private static bool MayKeepPosition(CoordinatorTerm term, Link link, string election) =>
        term.Reports.IsKnown(election) || term.Partitions.IsPending(link.Id, election) || term.Rejections.Has(link.Id, election);

    private static void Register(CoordinatorTerm term, Link link, SessionMessage.Registrations registrations)
    {
        term.Groups.Register(link.Id, registrations.Items);
        term.Partitions.Register(link.Id, registrations.PartitionSets ?? []);
        foreach (var balanced in registrations.Items.Where(item =>
            item.BalanceDelayMs is not null && (term.Reports.IsKnown(item.Election) || term.Groups.IsHeld(link.Id, item.Election))))
        {
            term.Balancer.RequestForElection(link.Id, balanced);
        }

        term.HandOvers.Register(link.Id, registrations.Items.Concat(registrations.PartitionSets?.Select(set => set.Settings) ?? []));
        link.HasRegistered |= registrations.IsLast;

        // Joins are too frequent to check all policies after each. PolicySettings examines the elections that they change instead.
        if (registrations.IsLast || !registrations.Items.Any(item => NameSyntax.GroupOf(item.Election) is not null))
        {
            term.Policies.Invalidate();
        }
    }

    private static PromotionVerdict? VerdictOf(SessionMessage.PolicyVerdict decided)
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

        term.Leases.RecordContact(link.Id);
        var changed = link.RecordAcknowledgement(renewal.LastConfirmed, term.Candidates.AcknowledgementCutoff(link))
            || link.IsLeaving != renewal.Leaving;
        term.Candidates.Renewed(link);
        term.Starvation.Record(link, renewal.ThreadPool);
        term.ReadIndex.Enqueue(link, renewal);
        term.KeySources.Report(link.Id, renewal.KeySources);
        term.StuckServices.Report(link.Id, renewal.Stuck);
        link.IsLeaving = renewal.Leaving;
        return term.Reports.ReportFitness(link.Id, renewal.Unfit) || changed;
    }
}
