using Failover.Coordination.Leaderships;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// Proposes members' registrations for partition sets. A rejected registration stays pending, so that it takes effect as soon as the
/// obstacle is gone, for example when a set with another count has been removed.
/// </summary>
internal sealed class PartitionAdmission(TermContext context, Balancer balancer)
{
    /// <summary>The registrations that are not committed yet, each with the last reason that the member was given.</summary>
    private readonly Dictionary<(SessionId Session, string Set), (PartitionEnrolment Enrolment, string? Rejection)> _pending = [];

    /// <summary>Whether a registration did not fit into the entry being planned.</summary>
    public bool HasWaiting { get; private set; }

    /// <summary>Whether the election is a partition for which the session's registration is not committed yet.</summary>
    public bool IsPending(SessionId session, string election) =>
        _pending.TryGetValue((session, election[..Math.Max(0, election.LastIndexOf('.'))]), out var pending)
        && pending.Enrolment.ToSet() is var set
        && PartitionSet.Find(new Dictionary<string, PartitionSet> { [set.Name] = set }, election) is not null;

    public void Enrol(SessionId session, IEnumerable<PartitionEnrolment> enrolments)
    {
        foreach (var enrolment in enrolments.Where(IsWellFormed).Take(MemberLimits.Elections - _pending.Count))
        {
            _pending[(session, enrolment.Settings.Election)] = (enrolment, null);
        }
    }

    public void Record(EntryPlan plan)
    {
        HasWaiting = false;
        var room = MemberReports.EnrolmentsPerEntry;
        foreach (var (key, (enrolment, reported)) in _pending.ToArray())
        {
            if (plan.State.Find(key.Session) is not { } session)
            {
                _pending.Remove(key);
            }
            else if (PartitionRules.IsEnrolled(context.State, session, key.Set))
            {
                _pending.Remove(key);
                balancer.RequestForSet(key.Session, enrolment.Settings);
            }
            else if (room <= 0 || plan.IsFull)
            {
                HasWaiting = true;
                return;
            }
            else
            {
                var (mustWait, rejection) = Check(plan.State, enrolment);
                if (rejection is null && !mustWait)
                {
                    plan.Add(new Command.RaiseFormat(DataFormat.Latest));
                    plan.Add(new Command.EnrolPartitions(key.Session, enrolment));
                    room -= enrolment.Count;
                }
                else if (rejection is not null && rejection != reported)
                {
                    _pending[key] = (enrolment, rejection);
                    Reject(plan, key.Session, key.Set, rejection);
                }
            }
        }
    }

    private static bool IsWellFormed(PartitionEnrolment enrolment) =>
        MemberReports.IsWellFormed(enrolment.Settings) && PartitionSet.FindProblem(enrolment.Settings.Election, enrolment.Count) is null;

    private (bool MustWait, string? Rejection) Check(ClusterState state, PartitionEnrolment enrolment) =>
        PartitionRules.FindObstacle(state, enrolment) is { } obstacle ? (false, obstacle)
        : state.PartitionSets.ContainsKey(enrolment.Settings.Election) ? (false, null)
        : state.Elections.Count + enrolment.Count > MemberLimits.Elections
            ? (false, $"the cluster would exceed its limit of {MemberLimits.Elections} elections; use fewer partitions")
        : FormatGate.Check(context, state);

    private void Reject(EntryPlan plan, SessionId session, string set, string reason)
    {
        if (context.Links.Of(session) is { } link)
        {
            context.Send(link, new SessionMessage.EnrolmentRejected(set, reason));
        }

        // The fixed key limits this to one audit record per session and set.
        var by = new OperatorNote(session.Member, Reason: null, $"partitions-{set}-{session}", OperatorNote.Application);
        plan.Add(new Command.Refuse(set, by, $"{session.Member} is not a candidate of {set}: {reason}") { Verb = "enrol" });
    }
}
