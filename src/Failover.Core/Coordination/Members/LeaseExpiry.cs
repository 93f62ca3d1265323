using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// Rule 3: closes a session that has not renewed for so long that its lease must have expired. The member's lease duration applies, not the
/// coordinator's. Tracks each session's last renewal and announced lease settings.
/// </summary>
internal sealed class LeaseExpiry(TermContext context, (string Member, TimeSpan LastContact)? predecessor = null)
{
    /// <summary>When the last confirmable renewal of each open session was received.</summary>
    private readonly Dictionary<SessionId, TimeSpan> _lastContact = [];

    /// <summary>The sessions that this coordinator opened and that have not renewed yet. They hold no lease, so they cannot lead.</summary>
    private readonly HashSet<SessionId> _new = [];

    /// <summary>The announced lease settings, by open session. They may not be in the log yet.</summary>
    private readonly Dictionary<SessionId, LeaseRules> _leases = [];

    /// <summary>Each member's most recently closed session and its last renewal time. Bounded, and ordered by closing time.</summary>
    private readonly OrderedDictionary<string, (SessionState Session, TimeSpan LastContact)> _ended = new(StringComparer.Ordinal);

    /// <summary>Records that an open session has connected to this coordinator.</summary>
    public void Resumed(Link link)
    {
        _lastContact.TryAdd(link.Id, context.Now);
        if (_new.Contains(link.Id))
        {
            // It cannot renew before a welcome reaches it. Other sessions get no extension, or a member that only sends would lead forever.
            _lastContact[link.Id] = context.Now;
        }

        if (link.Session.Lease is { } announced)
        {
            _leases[link.Id] = announced;
        }
    }

    public void Opened(SessionId session)
    {
        _lastContact[session] = context.Now;
        _new.Add(session);
    }

    /// <summary>Records that a session sent a renewal, or a message that accompanies one.</summary>
    public void RecordContact(SessionId session)
    {
        _lastContact[session] = context.Now;
        _new.Remove(session);
    }

    /// <summary>Moves a closed session to the history of ended sessions.</summary>
    public void Forget(SessionState session)
    {
        if (_lastContact.Remove(session.Id, out var lastContact))
        {
            _ended.Remove(session.Id.Member);
            _ended.Add(session.Id.Member, (session, lastContact));
            if (_ended.Count > MemberLimits.EndedSessions)
            {
                _ended.RemoveAt(0);
            }
        }

        _new.Remove(session.Id);
        _leases.Remove(session.Id);
    }

    /// <summary>Returns an ended session and its last renewal time, if it was its member's most recent one.</summary>
    public (SessionState Session, TimeSpan LastContact)? FindEnded(SessionId session) =>
        _ended.TryGetValue(session.Member, out var last) && last.Session.Id == session ? last : null;

    /// <summary>The lease settings that an open session announced, or null.</summary>
    public LeaseRules? LeaseOf(SessionState session) => _leases.GetValueOrDefault(session.Id) ?? session.Lease;

    /// <summary>
    /// An upper bound of the time since a session failed, or null if none is known. It counts from the end of the process. It counts
    /// from the last contact instead if that end is unknown, or if the process had already been silent for half of its expiry time.
    /// A new coordinator knows the last contact only of its predecessor.
    /// </summary>
    public int? DetectionMsOf(SessionState session, TimeSpan? endedAt = null)
    {
        var lastContact = FindLastContact(session.Id);
        var wasSilent = endedAt - lastContact > ExpiryTimeOf(session) / 2;
        var failedAt = endedAt is null || wasSilent ? lastContact : endedAt;
        if (failedAt is not { } since)
        {
            return null;
        }

        return (int)Math.Min(Math.Ceiling((context.Now - since).TotalMilliseconds), int.MaxValue);
    }

    /// <summary>Closes expired sessions. The expiry time counts from the start of this Raft term at the earliest.</summary>
    public void CloseExpired(EntryPlan plan)
    {
        foreach (var session in context.OpenSessions)
        {
            var lastContact = _lastContact.GetValueOrDefault(session.Id, context.Since);
            var expiryTime = ExpiryTimeOf(session);
            var expiresAt = (lastContact > context.Since ? lastContact : context.Since) + expiryTime;

            // Input that arrived before the deadline may be a renewal.
            if (context.Now < expiresAt || context.UnreadSince < expiresAt)
            {
                context.Wake(expiresAt);
                continue;
            }

            var cause = session.Deposed is null ? VacancyCause.LeaseExpired : VacancyCause.Operator;
            var reason = SessionEndText.NotRenewed($"{expiryTime.TotalMilliseconds:F0}");
            plan.Add(new Command.CloseSession(session.Id, cause, reason) { DetectionMs = DetectionMsOf(session) });
        }
    }

    /// <summary>Records lease settings that the log lacks, for example because an older coordinator opened the session.</summary>
    public void Record(EntryPlan plan)
    {
        foreach (var (id, announced) in _leases)
        {
            if (plan.State.Find(id) is { } session && session.Lease != announced)
            {
                plan.Add(new Command.Register(id, []) { Lease = announced });
            }
        }
    }

    private TimeSpan? FindLastContact(SessionId session)
    {
        if (_lastContact.TryGetValue(session, out var at))
        {
            return at;
        }

        return predecessor?.Member == session.Member ? predecessor.Value.LastContact : null;
    }

    /// <summary>A member that announces no lease duration is assumed to have the longest of any member.</summary>
    private TimeSpan ExpiryTimeOf(SessionState session)
    {
        var own = context.Settings.LeaseRules;
        if (LeaseOf(session) is { } announced)
        {
            return announced.ExpiryTimeFor(own);
        }

        return context.OpenSessions.Select(LeaseOf).OfType<LeaseRules>().Append(own).Max(rules => rules.ExpiryTimeFor(own));
    }
}
