using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>What members say of themselves and the log does not have yet: where they stand, and whether they are fit to lead.</summary>
internal sealed class MemberReports(TermContext context)
{
    /// <summary>
    /// How many enrolments an entry holds, of all sessions together. No renewal is confirmed while an entry is planned or applied, so each
    /// must take a small part of a lease.
    /// </summary>
    public const int EnrolmentsPerEntry = 1_000;

    private const int EnrolmentsPerCommand = 250;

    /// <summary>What the log does not have yet, by session.</summary>
    private readonly Dictionary<SessionId, EnrolmentQueue> _enrolments = [];

    /// <summary>Why enrolments of a session were left out; told once.</summary>
    private readonly Dictionary<SessionId, string> _leftOut = [];

    private readonly Dictionary<SessionId, string?> _fitness = [];

    /// <summary>Whether any enrolment had no room in the entry that is being planned.</summary>
    public bool HasWaitingEnrolments { get; private set; }

    /// <summary>Takes where a member wants to be a candidate. Of two enrolments in one election the later counts.</summary>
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

    /// <summary>Whether there is an election of that name, or will be as soon as the log has what members said.</summary>
    public bool IsKnown(string election) =>
        context.State.Elections.ContainsKey(election) || _enrolments.Values.Any(own => own.Has(election));

    /// <summary>Whether an enrolment in that election had no room in an entry yet.</summary>
    public bool HasWaitingEnrolment(string election) => _enrolments.Values.Any(own => own.IsWaiting(election));

    /// <summary>A member says why it is unfit, or with null that it is fit; true when the log says otherwise.</summary>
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

    /// <summary>A session was closed.</summary>
    public void Forget(SessionId session)
    {
        _enrolments.Remove(session);
        _leftOut.Remove(session);
        _fitness.Remove(session);
    }

    public void Record(EntryPlan plan)
    {
        // In equal shares: members name their elections in the same order, so the first are led while the last still wait.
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
            // In the audit trail, once for each session: from then on the key is known.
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

    private static bool IsWellFormed(Enrolment enrolment) =>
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

    /// <summary>Takes the next enrolments that the state lacks, and has room for.</summary>
    private List<Enrolment> TakeMissing(ClusterState state, SessionState session, EnrolmentQueue own, int most)
    {
        List<Enrolment> missing = [];
        var room = MemberLimits.Elections - state.Elections.Count;
        while (missing.Count < most && own.TryTake(out var enrolment))
        {
            var election = state.Elections.GetValueOrDefault(enrolment.Election);
            if (election is null && room-- <= 0)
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
