using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// Proposes members' leaves, and holds their joins back until the cluster is in the data format of election groups. After that, a join is
/// an ordinary registration. For each session and election, only the latest message counts.
/// </summary>
internal sealed class GroupCandidacies(
    TermContext context, MemberReports reports, RegistrationRejections rejections, ICandidateTracker candidates)
{
    private readonly Dictionary<SessionId, Pending> _sessions = [];

    /// <summary>Passes on a member's registrations, except those that must wait for the data format.</summary>
    public void Register(SessionId session, IEnumerable<Registration> registrations)
    {
        List<Registration> admitted = [];
        foreach (var registration in registrations)
        {
            _sessions.GetValueOrDefault(session)?.Leaves.Remove(registration.Election);
            if (context.State.Format >= DataFormat.WithGroups
                || NameSyntax.GroupOf(registration.Election) is null
                || !MemberReports.IsWellFormed(registration))
            {
                admitted.Add(registration);
            }
            else if (Of(session).Joins is { Count: < MemberLimits.Elections } joins)
            {
                joins[registration.Election] = registration;
            }
        }

        reports.Register(session, admitted);
    }

    /// <summary>Whether the session's registration for the election waits for the data format.</summary>
    public bool IsHeld(SessionId session, string election) => _sessions.GetValueOrDefault(session)?.Joins.ContainsKey(election) == true;

    public void Leave(SessionId session, string election)
    {
        var own = Of(session);
        own.Joins.Remove(election);
        reports.Withdraw(session, election);
        if (own.Leaves.Count < MemberLimits.Elections && NameSyntax.IsValidElection(election))
        {
            own.Leaves.Add(election);
        }
    }

    /// <summary>Whether a candidate's leave is not in the entry being planned yet. Promoting that member would be pointless.</summary>
    public bool DelaysVacancy(ElectionState election) => election.IsVacant
        && _sessions.Any(own => election.Candidates.ContainsKey(own.Key.Member) && own.Value.Leaves.Contains(election.Name));

    public void Record(EntryPlan plan)
    {
        var share = Math.Max(1, MemberReports.RegistrationsPerEntry / Math.Max(1, _sessions.Count));
        foreach (var (session, own) in _sessions)
        {
            if (plan.State.IsOpen(session))
            {
                RecordJoins(plan, session, own);

                // A leave is kept until it is committed, so that a failed proposal loses none.
                own.Leaves.RemoveWhere(election => !GroupRules.CanLeave(context.State, election, session.Member));
                ImmutableArray<string> due = [.. own.Leaves.Where(election => !IsPremature(plan.State, session, election)).Take(share)];
                if (due.Length > 0)
                {
                    plan.Add(new Command.LeaveElections(session, due));
                }
            }

            if (!context.State.IsOpen(session) || own.Joins.Count + own.Leaves.Count + own.Rejected.Count == 0)
            {
                _sessions.Remove(session);
            }
        }
    }

    private Pending Of(SessionId session) => _sessions[session] = _sessions.GetValueOrDefault(session) ?? new Pending();

    /// <summary>
    /// Whether all other candidates with a session seem to have crashed or to be stopping. The leave then waits for their sessions to end,
    /// so that it counts as the last one, as it is in real time. No handover is delayed, because none of them could be promoted.
    /// </summary>
    private bool IsPremature(ClusterState state, SessionId session, string election)
    {
        var others = state.Elections[election].Candidates.Values.Where(other => other.Member != session.Member && state.IsLive(other));
        return others.Any() && others.All(other => candidates.WhyUnavailable(state.SessionOf(other.Member)!.Id) is not null);
    }

    private void RecordJoins(EntryPlan plan, SessionId session, Pending own)
    {
        var (mustWait, rejection) = own.Joins.Count == 0 ? (true, null) : FormatGate.Check(context, plan.State, DataFormat.WithGroups);
        HashSet<string> rejected = rejection is null
            ? []
            : [.. own.Joins.Keys.Select(election => NameSyntax.AllOf(NameSyntax.GroupOf(election)!))];
        foreach (var group in rejected)
        {
            rejections.Reject(session, group, rejection!);
        }

        foreach (var group in own.Rejected.Except(rejected))
        {
            rejections.Clear(session, group);
        }

        own.Rejected = rejected;
        if (context.State.Format >= DataFormat.WithGroups && own.Joins.Count > 0)
        {
            reports.Register(session, own.Joins.Values);
            own.Joins.Clear();
        }
        else if (!mustWait && rejection is null)
        {
            plan.Add(new Command.RaiseFormat(DataFormat.WithGroups));
        }
    }

    private sealed class Pending
    {
        /// <summary>The registrations that wait for the data format.</summary>
        public SortedDictionary<string, Registration> Joins { get; } = new(StringComparer.Ordinal);

        public SortedSet<string> Leaves { get; } = new(StringComparer.Ordinal);

        /// <summary>The groups that were reported as rejected.</summary>
        public HashSet<string> Rejected { get; set; } = [];
    }
}
