namespace Failover.Simulation.Checks;

/// <summary>An open promotion request, derived from the log.</summary>
internal sealed class RequestLedger(long number)
{
    public long Number => number;

    public int Revision { get; private set; }

    public SessionId? Candidate { get; private set; }

    /// <summary>The eligible candidates when this revision was made.</summary>
    public IReadOnlyDictionary<string, SessionId> Shown { get; private set; } = new Dictionary<string, SessionId>();

    public List<(string Actor, string Member, string Key)> Approvals { get; } = [];

    public bool IsTimedOut { get; set; }

    /// <summary>The true time at which its timeout started: when it was opened, or when the policy last changed.</summary>
    public long TimedFrom { get; set; }

    public void Revise(SessionId? candidate, Evidence evidence)
    {
        Revision++;
        Candidate = candidate;
        Shown = evidence.Candidates.Where(report => report.Rank is not null)
            .ToDictionary(report => report.Member, report => report.Session!.Value);
        Approvals.Clear();
        IsTimedOut = false;
    }

    public int ApprovalsOf(SessionId session) => Shown.TryGetValue(session.Member, out var shown) && shown != session
        ? 0
        : Approvals.Where(approval => approval.Member == session.Member).Select(approval => approval.Actor).Distinct().Count();
}
