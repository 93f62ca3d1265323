using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>Buffers the registrations and health reports that members have sent but that are not in the log yet.</summary>
internal sealed class MemberReports(TermContext context)
{
    /// <summary>
    /// The maximum number of registrations per entry, across all sessions. No renewal is confirmed while an entry is planned or applied, so
    /// an entry must take only a small fraction of a lease.
    /// </summary>
    public const int EnrolmentsPerEntry = 1_000;

    private const int EnrolmentsPerCommand = 250;

    /// <summary>The pending registrations, by session.</summary>
    private readonly Dictionary<SessionId, EnrolmentQueue> _enrolments = [];

    /// <summary>Why registrations of a session were dropped. Reported once per session.</summary>
    private readonly Dictionary<SessionId, string> _leftOut = [];

    private readonly Dictionary<SessionId, string?> _fitness = [];

    /// <summary>Whether any registration did not fit into the entry being planned.</summary>
    public bool HasWaitingEnrolments { get; private set; }

    /// <summary>Queues a member's registrations. A later registration replaces an earlier one for the same election.</summary>
    public void Enrol(SessionId session, IEnumerable<Enrolment> enrolments)
    {
        if (!_enrolments.TryGetValue(session, out var own))
        {
            _enrolments[session] = own = new EnrolmentQueue();
        }

        foreach (var enrolment in enrolments)
        {
            if (!IsWellFormed(enrolment))
            {
                LeaveOut(session, "a name in it is not well-formed", enrolment);
            }
            else if (own.Count >= MemberLimits.Elections && !own.Has(enrolment.Election))
            {
                LeaveOut(session, $"it is one of more than {MemberLimits.Elections}", enrolment);
            }
            else
            {
                own.Add(enrolment);
            }
        }
    }

    /// <summary>Whether the election exists, or will exist once the pending registrations are committed.</summary>
    public bool IsKnown(string election) =>
        context.State.Elections.ContainsKey(election) || _enrolments.Values.Any(own => own.Has(election));

    /// <summary>Whether a registration for the election has not fit into an entry yet.</summary>
    public bool HasWaitingEnrolment(string election) => _enrolments.Values.Any(own => own.IsWaiting(election));

    /// <summary>Records why a member is unhealthy, or null if it is healthy. Returns true if this differs from the log.</summary>
    public bool ReportFitness(SessionId session, string? unfit)
    {
        unfit = MemberLimits.Shorten(unfit);
        if (context.State.Find(session)!.Unfit == unfit)
        {
            _fitness.Remove(session);
            return false;
        }

        _fitness[session] = unfit;
        return true;
    }

    /// <summary>Removes the reports of a closed session.</summary>
    public void Forget(SessionId session)
    {
        _enrolments.Remove(session);
        _leftOut.Remove(session);
        _fitness.Remove(session);
    }

    public void Record(EntryPlan plan)
    {
        // Give each session an equal share. Members register elections in the same order, so the first elections get leaders while the last
        // are still queued.
        var share = Math.Max(1, EnrolmentsPerEntry / Math.Max(1, _enrolments.Count));
        foreach (var (id, own) in _enrolments)
        {
            var session = plan.State.Find(id);
            if (session is not null)
            {
                RecordEnrolments(plan, session, own, share);
            }

            if (session is null || own.Count == 0)
            {
                _enrolments.Remove(id);
            }
        }

        HasWaitingEnrolments = _enrolments.Values.Any(own => own.HasWaiting);
        foreach (var (id, why) in _leftOut)
        {
            // The fixed key limits this to one audit record per session.
            var by = new OperatorNote(id.Member, Reason: null, $"enrolments-of-{id}", OperatorNote.Application);
            if (!plan.Add(new Command.Refuse(Election: null, by, why) { Verb = "enrol" }))
            {
                _leftOut.Remove(id);
            }
        }

        foreach (var (id, unfit) in _fitness)
        {
            plan.Add(new Command.SetFitness(id, unfit));
        }

        _fitness.Clear();
    }

    public static bool IsWellFormed(Enrolment enrolment) =>
        NameSyntax.IsValid(enrolment.Election)
        && enrolment.Policy.Name.Length <= NameSyntax.MaxLength
        && enrolment.Policy.WithinLabel is not { Length: > NameSyntax.MaxLength };

    private void RecordEnrolments(EntryPlan plan, SessionState session, EnrolmentQueue own, int most)
    {
        own.EndProposal(enrolment => !IsEnrolled(plan.State.Elections.GetValueOrDefault(enrolment.Election), session, enrolment));
        while (!plan.IsFull && TakeMissing(plan.State, session, own, Math.Min(most, EnrolmentsPerCommand)) is [_, ..] batch)
        {
            plan.Add(new Command.Enrol(session.Id, [.. batch]));
            batch.ForEach(own.Planned);
            most -= batch.Count;
        }
    }

    /// <summary>Dequeues the next registrations that are missing from the state, dropping those that exceed the election limit.</summary>
    private List<Enrolment> TakeMissing(ClusterState state, SessionState session, EnrolmentQueue own, int most)
    {
        List<Enrolment> missing = [];
        var room = MemberLimits.Elections - state.Elections.Count;
        while (missing.Count < most && own.TryTake(out var enrolment))
        {
            var election = state.Elections.GetValueOrDefault(enrolment.Election);
            if (PartitionRules.IsReserved(state, enrolment.Election))
            {
                const string why = "a partition set uses that name; rename the election, or register the partition set instead";
                LeaveOut(session.Id, why, enrolment);
                if (context.Links.Of(session.Id) is { } link)
                {
                    context.Send(link, new SessionMessage.EnrolmentRejected(enrolment.Election, why));
                }
            }
            else if (election is null && room-- <= 0)
            {
                LeaveOut(session.Id, $"this cluster has {MemberLimits.Elections} elections, and takes no more", enrolment);
            }
            else if (!IsEnrolled(election, session, enrolment))
            {
                missing.Add(enrolment);
            }
        }

        return missing;
    }

    private void LeaveOut(SessionId session, string why, Enrolment enrolment)
    {
        var name = enrolment.Election.Length > NameSyntax.MaxLength
            ? $"{enrolment.Election[..NameSyntax.MaxLength]}…"
            : enrolment.Election;
        _leftOut.TryAdd(session, $"{session.Member} is not a candidate of '{name}', and perhaps of others: {why}");
    }

    private static bool IsEnrolled(ElectionState? election, SessionState session, Enrolment enrolment) =>
        election is not null
        && election.Candidates.TryGetValue(session.Id.Member, out var candidate)
        && candidate == new Candidate(session.Id.Member, enrolment.Priority, session.Process) { Policy = enrolment.Policy };
}
