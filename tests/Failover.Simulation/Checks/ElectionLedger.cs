namespace Failover.Simulation.Checks;

/// <summary>An election's promotions, derived from the effective commands independently of the core.</summary>
internal sealed class ElectionLedger(PromotionPolicy policy)
{
    public PromotionPolicy Policy { get; set; } = policy;

    public int PolicyRevision { get; set; } = 1;

    /// <summary>Whether an operator has set the policy, and has not reset it.</summary>
    public bool IsPolicySetByOperator { get; set; }

    public long Term { get; set; }

    public SessionId? Leader { get; set; }

    public SessionId? Last { get; set; }

    public VacancyCause Cause { get; set; } = VacancyCause.FirstElection;

    /// <summary>Whether an operator requested the end of the last leadership, regardless of how it ended.</summary>
    public bool WasRequested { get; set; }

    public HandOver? HandOver { get; set; }

    public bool IsPaused { get; set; }

    public RequestLedger? Request { get; set; }

    public HashSet<SessionId> PassedOver { get; } = [];

    /// <summary>The sessions in <see cref="PassedOver"/> that an operator has rejected. A custom policy may promote the others.</summary>
    public HashSet<SessionId> Rejected { get; } = [];

    /// <summary>The true times of the promotions that count against the policy's limit.</summary>
    public List<long> Counted { get; } = [];

    public bool IsReturn(SessionId session) =>
        Last?.Member == session.Member
        && !WasRequested
        && Cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired or VacancyCause.SessionReplaced or VacancyCause.Goodbye
        && !PassedOver.Any(passed => passed.Member == session.Member);
}
