namespace Failover.Simulation.Checks;

/// <summary>An open promotion request, derived from the log.</summary>
internal sealed class RequestLedger(long number)
{
    /// <summary>All sessions that this revision shows, including the ineligible ones.</summary>
    private SessionId?[] _listed = [];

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
        _listed = [.. evidence.Candidates.Select(report => report.Session)];
        Approvals.Clear();
        IsTimedOut = false;
    }

    /// <summary>No approval counts for a session that its operator did not see.</summary>
    public int ApprovalsOf(SessionId session) => !_listed.Contains(session)
        ? 0
        : Approvals.Where(approval => approval.Member == session.Member).Select(approval => approval.Actor).Distinct().Count();
}
