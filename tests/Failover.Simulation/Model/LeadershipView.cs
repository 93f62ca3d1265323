namespace Failover.Simulation.Model;

/// <summary>
/// What <c>Leadership.IsHeld</c> returns in a process: a leadership has begun and not ended, and the lease is valid by this host's clock.
/// Unlike the product, it has no latch, so that a fault of the core is visible.
/// </summary>
internal sealed class LeadershipView(MemberProcess process)
{
    private readonly SortedDictionary<string, long> _terms = new(StringComparer.Ordinal);

    /// <summary>The session that holds the lease, or null.</summary>
    public SessionId? Session { get; private set; }

    /// <summary>When the lease was last extended, in true time.</summary>
    public long ExtendedAt { get; private set; } = long.MinValue / 2;

    public TimeSpan Until { get; private set; }

    /// <summary>The current leaderships and their terms.</summary>
    public IReadOnlyDictionary<string, long> Terms => _terms;

    /// <summary>
    /// Whether the lease is valid at this instant of true time. A paused process counts, because it may resume at any instant.
    /// </summary>
    public bool IsLeaseValid => process.IsAlive && Session is not null && process.Now < Until - WorldSettings.SafetyMarginOf(process.Lease);

    public bool IsHeld(string election, out long term) => _terms.TryGetValue(election, out term) && IsLeaseValid;

    public void Extend(SessionId session, TimeSpan until)
    {
        process.World.History.Extending(process, session);
        Session = session;
        Until = until;
        ExtendedAt = process.World.Scheduler.Now;
        process.World.History.Extended(process);
    }

    public void EndLease(SessionId session)
    {
        if (Session == session)
        {
            process.World.History.LeaseEnded(process);
            Session = null;
        }
    }

    public void Begin(string election, long term)
    {
        process.World.Trace.Line($"{process.Host.Member}: LEADS {election} in term {term}");
        process.World.History.Beginning(process, election, term);
        _terms[election] = term;
        process.World.History.Began(process, election, term);
        if (process.Host.StartsAsNonVoter)
        {
            process.World.Coverage.Mark("led by a non-voting member");
        }
    }

    public void End(string election, long term, string reason)
    {
        process.World.Trace.Line($"{process.Host.Member}: leads {election} no longer in term {term}: {reason}");
        process.World.History.Ending(process, election, term);
        _terms.Remove(election);
    }
}
