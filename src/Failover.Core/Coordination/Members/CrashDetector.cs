using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// Rules 4 and 6: closes sessions that have certainly ended, after a goodbye message or a confirmed crash, and tracks which sessions are
/// closing.
/// </summary>
internal sealed class CrashDetector(TermContext context, LeaseExpiry leases, ProcessWatch processes)
{
    /// <summary>The sessions that sent a goodbye message, by member. Each stays until it is closed, in case a proposal fails.</summary>
    private readonly SortedDictionary<string, Command.CloseSession> _goodbyes = new(StringComparer.Ordinal);

    /// <summary>
    /// The open sessions whose closing has been proposed. Their renewals are no longer confirmed (rule 3). A session stays here after a
    /// failed proposal, which may still be committed.
    /// </summary>
    private readonly HashSet<SessionId> _closing = [];

    public bool IsClosing(SessionId session) => _closing.Contains(session);

    /// <summary>
    /// Rule 4: whether a member's new session may replace its older one. This is safe if both belong to one process, or to the only voter,
    /// whose data directory admits one process at a time. A new process at the same address does not prove that the old one has ended,
    /// because the address may have moved during a partition, so that case also requires that the old session leads nothing.
    /// The only voter's old session must also lead nothing if it ends only by expiry, because its work may outlive its process.
    /// </summary>
    public bool MayReplace(SessionState older, SessionState newer, ClusterState state) =>
        older.Process == newer.Process
        || (context.Voters.Count == 1 && !newer.IsNonVoter && (older.Lease is not { ExpiryOnly: true } || LeadsNothing(older, state)))
        || (older.EndPoint is not null && older.EndPoint == newer.EndPoint && LeadsNothing(older, state));

    public void ReceivedGoodbye(SessionId session, string? handOverReason) => _goodbyes[session.Member] = handOverReason is null
        ? new Command.CloseSession(session, VacancyCause.Goodbye, SessionEndText.ShutDown)
        : new Command.CloseSession(session, VacancyCause.HandedOver, handOverReason);

    /// <summary>Closes the sessions that have certainly ended.</summary>
    public void CloseEnded(EntryPlan plan)
    {
        foreach (var close in _goodbyes.Values.ToArray())
        {
            if (!plan.Add(close))
            {
                _goodbyes.Remove(close.Id.Member);
            }
        }

        foreach (var session in context.OpenSessions.Where(HasCrashed))
        {
            plan.Add(new Command.CloseSession(session.Id, VacancyCause.CrashConfirmed, SessionEndText.Exited)
            {
                DetectionMs = leases.DetectionMsOf(session, processes.FindDisconnectionTime(session)),
            });
        }
    }

    /// <summary>Marks the sessions that the proposed commands close.</summary>
    public void Proposing(IEnumerable<Command> commands)
    {
        foreach (var command in commands)
        {
            if (command is Command.CloseSession close)
            {
                _closing.Add(close.Id);
            }
            else if (command is Command.OpenSession open && context.State.SessionOf(open.Session.Id.Member) is { } older)
            {
                // Opening a session closes the member's older one.
                _closing.Add(older.Id);
            }
        }
    }

    /// <summary>Removes the state of a closed session.</summary>
    public void Forget(SessionId session)
    {
        _closing.Remove(session);
        if (_goodbyes.GetValueOrDefault(session.Member)?.Id == session)
        {
            _goodbyes.Remove(session.Member);
        }
    }

    private static bool LeadsNothing(SessionState session, ClusterState state) =>
        state.Elections.Values.All(election => election.Leader != session.Id);

    /// <summary>The coordinator and the member must both allow crash confirmation, and the session's channel must be closed.</summary>
    private bool HasCrashed(SessionState session) =>
        leases.LeaseOf(session) is not { ExpiryOnly: true }
        && processes.HasCrashed(session, context.Now)
        && context.Links.Of(session.Id) is null;
}
