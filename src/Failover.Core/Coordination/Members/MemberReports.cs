using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>Buffers the registrations and health reports that members have sent but that are not in the log yet.</summary>
internal sealed class MemberReports(TermContext context, NameConflicts names, RegistrationRejections rejections, Timers timers)
{
    /// <summary>
    /// The maximum number of registrations per entry, across all sessions. No renewal is confirmed while an entry is planned or applied, so
    /// an entry must take only a small fraction of a lease.
    /// </summary>
    public const int RegistrationsPerEntry = 1_000;

    private const int RegistrationsPerCommand = 250;

    /// <summary>The registrations that may not be committed yet. A session loses its queue once that is empty.</summary>
    private readonly Dictionary<SessionId, RegistrationQueue> _registrations = [];

    /// <summary>The rejected registrations that may succeed once an election or a partition set has been removed.</summary>
    private readonly Dictionary<SessionId, Dictionary<string, Registration>> _blocked = [];

    /// <summary>The first rejection of each session, until its audit record is in the log.</summary>
    private readonly Dictionary<SessionId, string> _rejectionsToAudit = [];

    /// <summary>The health reports that differ from the log. Null means healthy.</summary>
    private readonly Dictionary<SessionId, string?> _fitness = [];

    /// <summary>Whether any registration did not fit into the entry being planned.</summary>
    public bool HasWaitingRegistrations { get; private set; }

    /// <summary>Queues a member's registrations. A later registration replaces an earlier one for the same election.</summary>
    public void Register(SessionId session, IEnumerable<Registration> registrations)
    {
        if (!_registrations.TryGetValue(session, out var own))
        {
            _registrations[session] = own = new RegistrationQueue();
        }

        foreach (var registration in registrations)
        {
            _blocked.GetValueOrDefault(session)?.Remove(registration.Election);
            if (!IsWellFormed(registration))
            {
                Reject(session, registration, "a name in it is not well-formed");
            }
            else if (own.Count >= MemberLimits.Elections && !own.Has(registration.Election))
            {
                Reject(session, registration, $"the member has more than {MemberLimits.Elections} elections; register fewer");
            }
            else
            {
                own.Add(registration);
            }
        }
    }

    /// <summary>Drops a registration that is queued or rejected, because the member has left the election.</summary>
    public void Withdraw(SessionId session, string election)
    {
        _registrations.GetValueOrDefault(session)?.Remove(election);
        _blocked.GetValueOrDefault(session)?.Remove(election);
        rejections.Clear(session, election);
    }

    /// <summary>Queues the rejected registrations again, because a removal may have freed a name or made room.</summary>
    public void RetryRejected()
    {
        foreach (var (session, blocked) in _blocked)
        {
            Register(session, [.. blocked.Values]);
        }
    }

    /// <summary>Whether the election exists, or will exist once the pending registrations are committed.</summary>
    public bool IsKnown(string election) =>
        context.State.Elections.ContainsKey(election) || _registrations.Values.Any(own => own.Has(election));

    /// <summary>
    /// A large set of registrations spans several entries. A vacancy waits for them, so that it is filled from all candidates and under
    /// their policy.
    /// </summary>
    public bool DelaysVacancy(ElectionState election) =>
        election.IsVacant
        && HasWaitingRegistrations
        && (_registrations.Values.Any(own => own.IsWaiting(election.Name))
            || election.Candidates.Values.Any(candidate =>
                candidate.Policy != election.Policy && !ConfiguredPolicy.IsFormerVoter(context.State, candidate, context.Voters)));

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
        _registrations.Remove(session);
        _blocked.Remove(session);
        _rejectionsToAudit.Remove(session);
        _fitness.Remove(session);
    }

    public void Record(EntryPlan plan)
    {
        // Give each session an equal share. Members register elections in the same order, so the first elections get leaders while the last
        // are still queued.
        var share = Math.Max(1, RegistrationsPerEntry / Math.Max(1, _registrations.Count));
        foreach (var (id, own) in _registrations)
        {
            var session = plan.State.Find(id);
            if (session is not null)
            {
                RecordRegistrations(plan, session, own, share);
            }

            if (session is null || own.Count == 0)
            {
                _registrations.Remove(id);
            }
        }

        HasWaitingRegistrations = _registrations.Values.Any(own => own.HasWaiting);
        foreach (var (id, why) in _rejectionsToAudit)
        {
            // The fixed key limits this to one audit record per session.
            var by = new OperatorNote(id.Member, Reason: null, $"enrolments-of-{id}", OperatorNote.Application);
            if (!plan.Add(new Command.Refuse(Election: null, by, why) { Verb = "enrol" }))
            {
                _rejectionsToAudit.Remove(id);
            }
        }

        foreach (var (id, unfit) in _fitness)
        {
            plan.Add(new Command.SetFitness(id, unfit));
        }

        _fitness.Clear();
    }

    public static bool IsWellFormed(Registration registration) =>
        NameSyntax.IsValidElection(registration.Election)
        && registration.Policy.Name.Length <= NameSyntax.MaxLength
        && registration.Policy.WithinLabel is not { Length: > NameSyntax.MaxLength };

    private void RecordRegistrations(EntryPlan plan, SessionState session, RegistrationQueue own, int max)
    {
        own.EndProposal(planned => !IsRegistered(plan.State.Elections.GetValueOrDefault(planned.Election), session, planned));
        while (!plan.IsFull && TakeMissing(plan.State, session, own, Math.Min(max, RegistrationsPerCommand)) is [_, ..] batch)
        {
            foreach (var registration in batch)
            {
                own.Planned(registration);
                AwaitCandidates(plan.State, registration);
            }

            plan.Add(new Command.Register(session.Id, [.. batch.Select(registration => registration with { IsFromKeyList = false })]));
            max -= batch.Count;
        }
    }

    /// <summary>
    /// Makes a new listed key wait for more candidates if it will not be balanced later. Otherwise the first member to register would
    /// keep all keys of the list.
    /// </summary>
    private void AwaitCandidates(ClusterState state, Registration registration)
    {
        if (registration.IsFromKeyList
            && ApprovalRules.MayRequireApproval(registration.Policy)
            && !state.Elections.ContainsKey(registration.Election))
        {
            timers.Start(new TimerKey(TimerKind.FirstLeader, registration.Election), context.Settings.FirstPartitionWait);
        }
    }

    /// <summary>Dequeues the next registrations that are missing from the state, and rejects those that cannot be added.</summary>
    private List<Registration> TakeMissing(ClusterState state, SessionState session, RegistrationQueue own, int max)
    {
        List<Registration> missing = [];
        HashSet<string> created = new(StringComparer.OrdinalIgnoreCase);
        while (missing.Count < max && own.TryTake(out var registration))
        {
            var election = state.Elections.GetValueOrDefault(registration.Election);
            string? obstacle = null;
            if (PartitionRules.IsReserved(state, registration.Election))
            {
                obstacle = "a partition set uses that name; rename the election, or register the partition set instead";
            }
            else if (election is null)
            {
                obstacle = ReserveName(state, registration.Election, created);
            }

            if (obstacle is not null)
            {
                Block(session.Id, registration, obstacle);
                continue;
            }

            rejections.Clear(session.Id, registration.Election);
            if (!IsRegistered(election, session, registration))
            {
                missing.Add(registration);
            }
        }

        return missing;
    }

    /// <summary>Adds a new name to those that the next command creates. Returns why that is impossible, or null.</summary>
    private string? ReserveName(ClusterState state, string name, HashSet<string> created)
    {
        var existing = created.TryGetValue(name, out var planned) ? planned : names.FindOtherSpelling(state, name);
        if (existing is not null)
        {
            return NameConflicts.DescribeConflict(state, existing);
        }

        if (state.Elections.Count + created.Count >= MemberLimits.Elections)
        {
            return $"this cluster has {MemberLimits.Elections} elections, which is the limit; " +
                "leave obsolete ones, or remove them with 'failover remove-election'";
        }

        names.ReportHiddenGroup(state, name, created);
        created.Add(name);
        return null;
    }

    private void Block(SessionId session, Registration registration, string why)
    {
        Reject(session, registration, why);
        if (!rejections.Has(session, registration.Election))
        {
            return;
        }

        if (!_blocked.TryGetValue(session, out var blocked))
        {
            _blocked[session] = blocked = [];
        }

        blocked[registration.Election] = registration;
    }

    /// <summary>Rejects a registration, and audits the session's first rejection.</summary>
    private void Reject(SessionId session, Registration registration, string why)
    {
        var name = registration.Election.Length > NameSyntax.MaxLength
            ? $"{registration.Election[..NameSyntax.MaxLength]}…"
            : registration.Election;
        if (rejections.Reject(session, name, why))
        {
            _rejectionsToAudit.TryAdd(session, $"{session.Member} is not a candidate of '{name}', and perhaps of others: {why}");
        }
    }

    private static bool IsRegistered(ElectionState? election, SessionState session, Registration registration) =>
        election is not null
        && election.Candidates.TryGetValue(session.Id.Member, out var candidate)
        && candidate == new Candidate(session.Id.Member, registration.Priority, session.Process) { Policy = registration.Policy };
}
