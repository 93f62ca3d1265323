using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// Rule 3: a session without a renewal for so long that its own lease has run out, whatever this coordinator's is, is closed. Knows when
/// each session was heard, and what its member said about its lease.
/// </summary>
internal sealed class LeaseExpiry(TermContext context)
{
    /// <summary>When each open session was last heard to renew, while it may be confirmed.</summary>
    private readonly Dictionary<SessionId, TimeSpan> _heardAt = [];

    /// <summary>The sessions that this coordinator opened and has not heard from since. They hold no lease, and so lead nothing.</summary>
    private readonly HashSet<SessionId> _new = [];

    /// <summary>What members said about their leases, by open session. The log may not have it yet.</summary>
    private readonly Dictionary<SessionId, LeaseRules> _leases = [];

    /// <summary>The latest session of each member that has ended here, and when it was last heard: the newest, in the order of their ends.</summary>
    private readonly OrderedDictionary<string, (SessionState Session, TimeSpan HeardAt)> _ended = new(StringComparer.Ordinal);

    /// <summary>An open session goes on with this coordinator.</summary>
    public void Greeted(Link link)
    {
        _heardAt.TryAdd(link.Id, context.Now);
        if (_new.Contains(link.Id))
        {
            // It cannot renew before a welcome reaches it. Other sessions get no extension, or a member that only sends would lead forever.
            _heardAt[link.Id] = context.Now;
        }

        if (link.Session.Lease is { } told)
        {
            _leases[link.Id] = told;
        }
    }

    /// <summary>A session was opened.</summary>
    public void Opened(SessionId session)
    {
        _heardAt[session] = context.Now;
        _new.Add(session);
    }

    /// <summary>A session sent a renewal, or a message that accompanies one.</summary>
    public void Heard(SessionId session)
    {
        _heardAt[session] = context.Now;
        _new.Remove(session);
    }

    /// <summary>A session was closed.</summary>
    public void Forget(SessionState session)
    {
        if (_heardAt.Remove(session.Id, out var heardAt))
        {
            _ended.Remove(session.Id.Member);
            _ended.Add(session.Id.Member, (session, heardAt));
            if (_ended.Count > MemberLimits.EndedSessions)
            {
                _ended.RemoveAt(0);
            }
        }

        _new.Remove(session.Id);
        _leases.Remove(session.Id);
    }

    /// <summary>What is known here of a session that has ended, if it was the last one of its member.</summary>
    public (SessionState Session, TimeSpan HeardAt)? FindEnded(SessionId session) =>
        _ended.TryGetValue(session.Member, out var last) && last.Session.Id == session ? last : null;

    /// <summary>What the member of an open session said about its lease, or null.</summary>
    public LeaseRules? LeaseOf(SessionState session) => _leases.GetValueOrDefault(session.Id) ?? session.Lease;

    /// <summary>Closes what was silent for the whole wait, counted from the beginning of this Raft term at the earliest.</summary>
    public void CloseExpired(EntryPlan plan)
    {
        foreach (var session in context.OpenSessions)
        {
            var heardAt = _heardAt.GetValueOrDefault(session.Id, context.Since);
            var expiryTime = ExpiryTimeOf(session);
            var expiresAt = (heardAt > context.Since ? heardAt : context.Since) + expiryTime;

            // Input that arrived before the deadline may be a renewal.
            if (context.Now < expiresAt || context.UnreadSince < expiresAt)
            {
                context.Wake(expiresAt);
                continue;
            }

            var cause = session.Deposed is null ? VacancyCause.LeaseExpired : VacancyCause.Operator;
            plan.Add(new Command.CloseSession(session.Id, cause, $"no renewal for {expiryTime.TotalMilliseconds:F0} ms"));
        }
    }

    /// <summary>
    /// Lets the log know what was learned of leases since their sessions were opened, perhaps by a coordinator that did not ask.
    /// </summary>
    public void Record(EntryPlan plan)
    {
        foreach (var (id, told) in _leases)
        {
            if (plan.State.Find(id) is { } session && session.Lease != told)
            {
                plan.Add(new Command.Enrol(id, []) { Lease = told });
            }
        }
    }

    /// <summary>A member that does not say how long its lease is may have the longest that any member has.</summary>
    private TimeSpan ExpiryTimeOf(SessionState session)
    {
        var own = context.Settings.LeaseRules;
        if (LeaseOf(session) is { } told)
        {
            return told.ExpiryTimeFor(own);
        }

        return context.OpenSessions.Select(LeaseOf).OfType<LeaseRules>().Append(own).Max(rules => rules.ExpiryTimeFor(own));
    }
}
